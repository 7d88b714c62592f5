"use strict";
// Browsers break a line after a hyphen, which makes two words of `--force`.
function keepWordsWhole() {
  for (const line of document.querySelectorAll("code, code > span")) {
    for (const text of [...line.childNodes].filter(node => node.data?.includes("-"))) {
      text.replaceWith(...text.data.split(/(\s+)/).map(word => word.includes("-") ? Object.assign(document.createElement("kbd"), { textContent: word }) : word));
    }
  }
}
// A phone has a Back button, and a wall with one column.
const isPhone = () => innerWidth < 480 && innerHeight >= innerWidth;

// The address for a request of a script. Chromium fetches no relative URL for a page whose own URL has a password.
const withoutPassword = link => location.origin + link.pathname + link.search;

// Whether an answer is a page with a script of the router, which brings a display back to the wall. That of a proxy about an error is not.
const isOurs = ({ headers }) => Boolean(headers.get("content-security-policy")?.includes("script-src 'sha256-"));

async function isPage(link) {
  try {
    return isOurs(await fetch(withoutPassword(link), { method: "HEAD", signal: AbortSignal.timeout(10000) }));
  } catch { return false; }
}

// A display has no Back button, and a browser's page about an error would never return. So it leaves a page only for one that answers.
async function openIfThere(link, element) {
  const isThere = await isPage(link);
  element.classList.toggle("unreached", !isThere);
  if (isThere) location.assign(link.href);
}
