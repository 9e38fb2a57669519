// In a file of its own: a browser before Chrome 63 cannot read it, and reports without a proof of work.
self.NtImport = (path) => import(path);
