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
