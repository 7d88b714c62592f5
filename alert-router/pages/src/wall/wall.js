// The frame of the other pages brings the display back here, and starts its time anew.
addEventListener("pageshow", () => sessionStorage.removeItem("touched"));
const now = document.getElementById("now");
const clock = document.querySelector("time");
// Times in milliseconds since the page was loaded. They do not jump when the clock of a Raspberry Pi is set.
let answered = 0, touched = 0, openedAt = -Infinity, answeredAt = new Date();
// The id of the tile that is opened.
let tile = new URLSearchParams(location.search).get("tile");
const sheet = () => now.querySelector("aside");

// The other times of the page are in the router's zone, so the clock is too. It names a zone that is not the display's.
function time(date) {
  const zone = now.querySelector("data");
  const east = -Date.parse(`1970-01-01T00:00${zone.value}`);
  clock.dataset.zone = east === -date.getTimezoneOffset() * 60000 ? "" : zone.textContent;
  return new Date(date.getTime() + east).toISOString().slice(11, 16);
}

function tick() {
  const shown = time(new Date());
  if (clock.textContent !== shown) clock.textContent = shown;
  const lost = performance.now() - answered > 45000;
  if (lost) document.querySelector("#lost b").textContent = time(answeredAt);
  document.body.classList.toggle("lost", lost);
  if (tile && performance.now() - touched > 60000) closeTile();
}

// What a column leaves out, step by step, until the page fits the screen. A phone has one column, and scrolls.
const STEPS = ["no-extras", "no-details", "no-bars", "names", "faults-only", "no-reasons"];

// Says in each section how many of its tiles are not in sight. A tap on that lists all.
function countHidden(column) {
  for (const link of column.querySelectorAll(".count")) {
    const hidden = column.matches(".faults-only") ? link.parentElement.querySelectorAll(".ok:not(.kept)").length : 0;
    const more = Number(link.dataset.more);
    link.hidden = hidden + more === 0;
    link.textContent = `${hidden + more} more${more ? "" : " ok"}`;
  }
}

function leaveOut(column, steps) {
  column.className = ["column", ...STEPS.slice(0, steps)].join(" ");
  countHidden(column);
}

function fit() {
  const columns = now.querySelectorAll(".column");
  for (const healthy of now.querySelectorAll(".kept")) healthy.classList.remove("kept");
  if (isPhone()) return columns.forEach(column => leaveOut(column, 0));
  // An opened alert pushes the house down, and takes no room from it.
  const opened = now.querySelectorAll("details[open]");
  opened.forEach(alert => { alert.open = false; });
  columns.forEach(column => leaveOut(column, STEPS.length));
  const least = now.offsetHeight;
  // The columns take turns, because on an upright screen they share the height.
  for (let count = STEPS.length - 1; count >= 0; count--) {
    for (const column of columns) {
      const before = column.classList.length - 1;
      leaveOut(column, count);
      if (now.offsetHeight > least) leaveOut(column, before);
    }
  }
  // Healthy tiles get the room that the faults leave.
  for (const column of now.querySelectorAll(".faults-only")) {
    for (const healthy of column.querySelectorAll(".tile.ok")) {
      healthy.classList.add("kept");
      countHidden(column);
      if (now.offsetHeight <= least) continue;
      healthy.classList.remove("kept");
      countHidden(column);
      break;
    }
  }
  opened.forEach(alert => { alert.open = true; });
}

// Opened alerts stay open, but three minutes after the last touch the page is as it was.
function show(html, isNew) {
  const idle = performance.now() - touched > 180000;
  const open = new Map([...now.querySelectorAll("details")].map(alert => [alert.id, alert.open]));
  const top = idle ? 0 : scrollY, sheetTop = isNew ? 0 : sheet()?.scrollTop ?? 0;
  now.innerHTML = html;
  keepWordsWhole();
  fit();
  if (!idle) for (const alert of now.querySelectorAll("details")) alert.open = open.get(alert.id) ?? alert.open;
  scrollTo(0, top);
  sheet()?.scrollTo(0, sheetTop);
  // The second half of a double tap waits for the layout, which can be slow on a Raspberry Pi.
  if (isNew) openedAt = performance.now();
}

// `isNew`: a tap has opened a tile.
async function load(isNew) {
  const asked = tile;
  try {
    const url = withoutPassword({ pathname: location.pathname, search: `?part=1${asked ? `&tile=${asked}` : ""}` });
    const response = await fetch(url, { signal: AbortSignal.timeout(10000) });
    const html = await response.text();
    // A tap may have opened or closed a tile meanwhile.
    if (!response.ok || asked !== tile) return;
    const version = () => now.querySelector("main").dataset.version;
    const old = version();
    answered = performance.now();
    answeredAt = new Date();
    // While the page says that the router is lost, it hides what has to be measured.
    document.body.classList.remove("lost");
    // A tap is lost if its tile is replaced while the finger is on it.
    if (!isNew && performance.now() - touched < 1000) return;
    show(html, isNew);
    tick();
    if (version() !== old) location.reload();
  } catch { /* The next one may succeed; tick() says if none does. */ }
}

async function refresh() {
  await load();
  setTimeout(refresh, 15000);
}

function closeTile() {
  tile = null;
  sheet()?.remove();
}

// While a tile is opened, every tap closes it, except one on a link. The second half of a double tap does nothing.
addEventListener("click", event => {
  const near = selector => event.target.closest(selector);
  if (sheet() && performance.now() - openedAt < 500 && !near("header .tap")) return event.preventDefault();
  const link = sheet() && !near("aside") ? null : near(".count") ?? near(".tile")?.querySelector("a");
  const page = near("a[href^='/']");
  if (!(page || link || sheet()) || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  if (page) return openIfThere(page, page);
  if (!link) return closeTile();
  touched = performance.now();
  tile = new URLSearchParams(link.search).get("tile");
  load(true);
});
for (const kind of ["pointerdown", "wheel"]) addEventListener(kind, () => { touched = performance.now(); });
addEventListener("resize", fit);
keepWordsWhole();
fit();
setInterval(tick, 1000);
tick();
setTimeout(refresh, 15000);
