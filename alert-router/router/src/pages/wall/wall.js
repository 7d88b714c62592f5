"use strict";
const now = document.getElementById("now");
const clock = document.querySelector("time");
// Times in milliseconds since the page was loaded. They do not jump when the clock of a Raspberry Pi is set.
let answered = 0, touched = 0, answeredAt = new Date();

const time = date => [date.getHours(), date.getMinutes()].map(part => String(part).padStart(2, "0")).join(":");

function tick() {
  const shown = time(new Date());
  if (clock.textContent !== shown) clock.textContent = shown;
  const lost = performance.now() - answered > 45000;
  if (lost) document.querySelector("#lost b").textContent = time(answeredAt);
  document.body.classList.toggle("lost", lost);
}

// What a column leaves out, step by step, until the page fits the screen. An upright screen has one column, and scrolls.
const STEPS = ["no-extras", "no-details", "no-bars", "names", "no-reasons", "faults-only"];

function fit() {
  const columns = now.querySelectorAll(".column");
  const leaveOut = (column, count) => { column.className = ["column", ...STEPS.slice(0, count)].join(" "); };
  if (innerHeight >= innerWidth) return columns.forEach(column => leaveOut(column, 0));
  // An opened alert pushes the house down, and takes no room from it.
  const opened = now.querySelectorAll("details[open]");
  opened.forEach(alert => { alert.open = false; });
  columns.forEach(column => leaveOut(column, STEPS.length));
  const least = now.offsetHeight;
  for (const column of columns) {
    let count = 0;
    do leaveOut(column, count); while (now.offsetHeight > least && count++ < STEPS.length);
  }
  opened.forEach(alert => { alert.open = true; });
}

// Opened alerts stay open, but three minutes after the last touch the page is as it was.
function show(html) {
  const idle = performance.now() - touched > 180000;
  const open = new Map([...now.querySelectorAll("details")].map(alert => [alert.id, alert.open]));
  const top = idle ? 0 : scrollY;
  now.innerHTML = html;
  fit();
  if (!idle) for (const alert of now.querySelectorAll("details")) alert.open = open.get(alert.id) ?? alert.open;
  scrollTo(0, top);
}

async function refresh() {
  try {
    const response = await fetch("?part=1", { signal: AbortSignal.timeout(10000) });
    const version = () => now.querySelector("main").dataset.version;
    const old = version();
    if (response.ok) {
      show(await response.text());
      answered = performance.now();
      answeredAt = new Date();
      if (version() !== old) location.reload();
    }
  } catch { /* The next one may succeed; tick() says if none does. */ }
  setTimeout(refresh, 15000);
}

addEventListener("pointerdown", () => { touched = performance.now(); });
addEventListener("resize", fit);
fit();
setInterval(tick, 1000);
tick();
setTimeout(refresh, 15000);
