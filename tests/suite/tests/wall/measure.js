// Prints a line for each fault of the layout of the walls in the frames. The name of a frame says which tiles must be in sight.
// An opened tile lies above the others.
const isSeen = element => element.checkVisibility() && !element.closest("main:has(aside) > :not(aside)");

function texts(page) {
  const found = [];
  const walker = page.createTreeWalker(page.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    if (!node.data.trim() || !isSeen(node.parentElement)) continue;
    const range = page.createRange();
    range.selectNodeContents(node);
    for (const box of range.getClientRects()) if (box.width > 0) found.push({ node, box });
  }
  return found;
}

// The box of a letter is a little higher than its line.
function overlap(one, other) {
  const across = Math.min(one.right, other.right) - Math.max(one.left, other.left);
  const down = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
  return across > 1 && down > Math.min(one.height, other.height) / 3;
}

function* faults(frame) {
  const page = frame.contentDocument;
  // A frame has no router, and says so if a busy machine has let it wait.
  if (page.body.classList.contains("lost")) {
    page.body.classList.remove("lost");
    frame.contentWindow.fit();
  }
  const all = texts(page);
  const drawn = [...page.querySelectorAll("progress, svg[role]")].filter(isSeen);
  const sheet = page.querySelector("aside");
  if (sheet && sheet.scrollWidth > sheet.clientWidth) yield "the sheet scrolls sideways";
  if (all.length < (sheet ? 10 : 20)) yield "the page is almost empty";
  if (page.documentElement.scrollWidth > frame.width) yield "it scrolls sideways";
  if (page.documentElement.clientWidth < frame.width) yield "a scrollbar makes it narrower";
  for (const [number, { node, box }] of all.entries()) {
    const around = (node.parentElement.closest("section, details, .notes p, table, header, .list") ?? page.body).getBoundingClientRect();
    if (box.left < around.left || box.right > around.right || box.bottom > around.bottom + 1) yield `cut off: ${node.data}`;
    if (parseFloat(frame.contentWindow.getComputedStyle(node.parentElement).fontSize) < 13) yield `too small: ${node.data}`;
    for (const other of all.slice(number + 1)) if (other.node !== node && overlap(box, other.box)) yield `${node.data} overlaps ${other.node.data}`;
    for (const other of drawn) if (overlap(box, other.getBoundingClientRect())) yield `${node.data} overlaps a ${other.localName}`;
  }
  if (sheet || page.querySelector("details[open]")) return;
  const line = page.querySelector(".supply");
  if (frame.width >= 600 && line.offsetHeight > 1.9 * line.firstChild.firstChild.offsetHeight) yield "power and internet take two lines";
  if (!frame.dataset.sight) {
    if (new Set([...page.querySelectorAll("section")].map(one => one.offsetLeft)).size !== 1) yield "it has several columns";
    return;
  }
  if (page.documentElement.scrollHeight > frame.height) yield "it scrolls";
  for (const one of page.querySelectorAll(frame.dataset.sight)) if (!one.checkVisibility()) yield `not in sight: ${one.outerHTML}`;
}

addEventListener("load", () => {
  const lines = [];
  for (const frame of document.querySelectorAll("iframe")) {
    lines.push(...[...faults(frame)].map(fault => `FAULT ${frame.name}: ${fault}`));
    for (const alert of frame.contentDocument.querySelectorAll("details")) alert.open = true;
    lines.push(...[...faults(frame)].map(fault => `FAULT ${frame.name}, opened: ${fault}`), `MEASURED ${frame.name}`);
  }
  document.documentElement.innerHTML = "<pre></pre>";
  document.querySelector("pre").textContent = `\n${lines.join("\n")}\n`;
});
