keepWordsWhole();

// The keys of the login, for a display without a keyboard. The last digit logs in.
document.querySelector(".keys")?.addEventListener("click", ({ target }) => {
  if (!target.matches("button")) return;
  const code = target.form.elements.code;
  code.value = target.value ? code.value.replace(/\D/g, "") + target.value : code.value.slice(0, -1);
  if (code.value.length === Number(code.dataset.digits)) target.form.submit();
});

// A tab that has come from the wall is a kiosk, until it shows the wall again. It has no Back button, and nobody may be there.
const IDLE = 300000;
const wall = document.getElementById("wall");
const touch = () => { sessionStorage.touched = Date.now(); };

async function isPage(link) {
  try {
    const { headers } = await fetch(withoutPassword(link), { method: "HEAD", signal: AbortSignal.timeout(10000) });
    return headers.get("content-type").startsWith("text/html");
  } catch { return false; }
}

// The time is stored, because some pages load themselves again. A browser's page about an error would never return.
async function returnWhenIdle() {
  const isIdle = () => Math.abs(Date.now() - sessionStorage.touched) > IDLE;
  if (isIdle() && await isPage(wall) && isIdle()) location.replace(wall.href);
  else setTimeout(returnWhenIdle, 5000);
}

// Only the router's pages have this script, so a kiosk opens nothing else.
function keepInside() {
  for (const link of document.querySelectorAll("a[href]")) {
    if (link.origin === location.origin) continue;
    const textContent = `${link.textContent}: ${link.href}`;
    link.replaceWith(Object.assign(document.createElement("span"), { className: "outside", textContent }));
  }
  addEventListener("click", async event => {
    const link = event.target.closest("a[href]");
    if (!link || link.pathname === location.pathname || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    if (await isPage(link)) location.assign(link.href);
    else link.classList.add("closed");
  });
}

if (new URLSearchParams(location.search).get("from") === "wall" && !sessionStorage.touched) touch();
if (sessionStorage.touched) {
  document.body.classList.add("kiosk");
  for (const kind of ["pointerdown", "wheel", "keydown"]) addEventListener(kind, touch);
  if (!isPhone()) keepInside();
  returnWhenIdle();
}
