/** Downloads the PDF of a paper that was just submitted for signing in ink, once in each tab. */

const link = document.querySelector<HTMLAnchorElement>("a[data-print]");
if (link && sessionStorage.getItem("printed") !== link.pathname) {
  sessionStorage.setItem("printed", link.pathname);
  link.click();
}

export {};
