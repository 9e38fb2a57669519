// Posts a form with files. `fetch` cannot tell how much has been sent.
const STALLED_MS = 90_000;

/** Resolve to the finished request, or to null if the network fails or stalls. */
export async function upload(
  url: string,
  body: FormData,
  progress: HTMLProgressElement,
): Promise<XMLHttpRequest | null> {
  const request = new XMLHttpRequest();
  const watch = () =>
    setTimeout(() => {
      request.abort();
    }, STALLED_MS);
  let timer = watch();
  request.upload.addEventListener("progress", (event) => {
    clearTimeout(timer);
    timer = watch();
    if (event.lengthComputable) progress.value = event.loaded / event.total;
  });
  await new Promise((resolve) => {
    request.addEventListener("loadend", resolve);
    request.open("POST", url);
    request.send(body);
  });
  clearTimeout(timer);
  return request.status === 0 ? null : request;
}
