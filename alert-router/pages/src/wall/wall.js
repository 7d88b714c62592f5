"use strict";
const now = document.getElementById("now");
const clock = document.querySelector("time");
// Times in milliseconds since the page was loaded. They do not jump when the clock of a Raspberry Pi is set.
let answered = 0, touched = 0, answeredAt = new Date();
// The id of the tile that is opened.
let tile = new URLSearchParams(location.search).get("tile");
const sheet = () => now.querySelector("aside");

const time = date => [date.getHours(), date.getMinutes()].map(part => String(part).padStart(2, "0")).join(":");

function tick() {
  const shown = time(new Date());
  if (clock.textContent !== shown) clock.textContent = shown;
  const lost = performance.now() - answered > 45000;
  if (lost) document.querySelector("#lost b").textContent = time(answeredAt);
  document.body.classList.toggle("lost", lost);
  if (tile && performance.now() - touched > 60000) closeTile();
}

// What a column leaves out, step by step, until the page fits the screen. A phone has one column, and scrolls.
const STEPS = ["no-extras", "no-details", "no-bars", "names", "no-reasons", "faults-only"];

function fit() {
  const columns = now.querySelectorAll(".column");
  const leaveOut = (column, count) => { column.className = ["column", ...STEPS.slice(0, count)].join(" "); };
  if (innerWidth < 480 && innerHeight >= innerWidth) return columns.forEach(column => leaveOut(column, 0));
  // An opened alert pushes the house down, and takes no room from it.
  const opened = now.querySelectorAll("details[open]");
  opened.forEach(alert => { alert.open = false; });
  columns.forEach(column => leaveOut(column, STEPS.length));
  const least = now.offsetHeight;
  // The columns take turns, because on an upright screen they share the height.
  for (let count = STEPS.length - 1; count >= 0; count--) {
    for (const column of columns) {
      const before = column.className;
      leaveOut(column, count);
      if (now.offsetHeight > least) column.className = before;
    }
  }
  opened.forEach(alert => { alert.open = true; });
}

// Opened alerts stay open, but three minutes after the last touch the page is as it was.
function show(html) {
  const idle = performance.now() - touched > 180000;
  const open = new Map([...now.querySelectorAll("details")].map(alert => [alert.id, alert.open]));
  const top = idle ? 0 : scrollY, sheetTop = sheet()?.scrollTop ?? 0;
  now.innerHTML = html;
  fit();
  if (!idle) for (const alert of now.querySelectorAll("details")) alert.open = open.get(alert.id) ?? alert.open;
  scrollTo(0, top);
  sheet()?.scrollTo(0, sheetTop);
}

async function load() {
  const asked = tile;
  try {
    // Chromium fetches no relative URL for a page whose own URL has a password.
    const url = `${location.origin}${location.pathname}?part=1${asked ? `&tile=${asked}` : ""}`;
    const response = await fetch(url, { signal: AbortSignal.timeout(10000) });
    const html = await response.text();
    // A tap may have opened or closed a tile meanwhile.
    if (!response.ok || asked !== tile) return;
    const version = () => now.querySelector("main").dataset.version;
    const old = version();
    show(html);
    answered = performance.now();
    answeredAt = new Date();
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

// While a tile is opened, every tap closes it, except one on a link to another page.
addEventListener("click", event => {
  const link = event.target.closest(".tile")?.querySelector("a");
  if (event.target.closest("a[href^='/']") || !(link || sheet())) return;
  event.preventDefault();
  if (sheet()) return closeTile();
  touched = performance.now();
  tile = new URLSearchParams(link.search).get("tile");
  load();
});
for (const kind of ["pointerdown", "wheel"]) addEventListener(kind, () => { touched = performance.now(); });
addEventListener("resize", fit);
fit();
setInterval(tick, 1000);
tick();
setTimeout(refresh, 15000);
