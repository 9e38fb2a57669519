/** Whether the browser keeps what this site stores on the device. */

export const isInstalled = (): boolean => matchMedia("(display-mode: standalone)").matches;

/** WebKit, which every browser on an iPad is, may clear a site after seven days without a visit. It spares an installed app. */
export const mayBeCleared = (): boolean => navigator.vendor.startsWith("Apple") && !isInstalled();
