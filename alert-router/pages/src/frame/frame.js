keepWordsWhole();

// The keys of the login, for a display without a keyboard. The last digit logs in.
addEventListener("click", ({ target }) => {
  if (!target.matches(".keys button")) return;
  const code = target.form.elements.code;
  code.value = target.value ? code.value.replace(/\D/g, "") + target.value : code.value.slice(0, -1);
  if (code.value.length === Number(code.dataset.digits)) target.form.requestSubmit();
});

async function refresh() {
  if (await isPage(location)) location.reload();
  else setTimeout(refresh, 10000);
}
if (document.querySelector("head noscript")) setTimeout(refresh, 10000);

// A tab that has come from the wall is a kiosk, until it shows the wall again. It has no Back button, and nobody may be there.
const IDLE = 300000;
const wall = document.getElementById("wall");
const touch = () => { sessionStorage.touched = Date.now(); };

// The time is stored, because some pages load themselves again.
async function returnWhenIdle() {
  const isIdle = () => Math.abs(Date.now() - sessionStorage.touched) > IDLE;
  if (isIdle() && await isPage(wall) && isIdle()) location.replace(wall.href);
  else setTimeout(returnWhenIdle, 5000);
}

// Only the router's pages have this script, so a kiosk opens nothing else.
function showOtherSitesAsText() {
  for (const link of document.querySelectorAll("a[href]")) {
    if (link.origin === location.origin) continue;
    const textContent = `${link.textContent}: ${link.href}`;
    link.replaceWith(Object.assign(document.createElement("span"), { className: "outside", textContent }));
  }
}

function follow(event) {
  const link = event.target.closest("a[href]");
  const isOnThisPage = link?.hash && link.pathname + link.search === location.pathname + location.search;
  if (!link || isOnThisPage || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  openIfThere(link, link);
}

// The script sends a form itself, so that this page stays if no answer comes.
async function send(event) {
  event.preventDefault();
  const form = event.target, url = new URL(form.getAttribute("action") ?? location.href, location.href);
  const body = new URLSearchParams(new FormData(form, event.submitter));
  if (form.method !== "post") return openIfThere(Object.assign(url, { search: body }), form);

  form.inert = true;
  try {
    const answer = await fetch(withoutPassword(url), { method: "POST", body, signal: AbortSignal.timeout(20000) });
    if (!isOurs(answer)) throw new Error("not a page");
    if (answer.redirected) return await openIfThere(new URL(answer.url), form);
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    document.querySelector("main").replaceWith(page.querySelector("main"));
    keepWordsWhole();
    showOtherSitesAsText();
  } catch {
    const textContent = "The router has not answered, so this may not have been done. Try again in a minute.";
    document.querySelector(".unsent")?.remove();
    form.before(Object.assign(document.createElement("p"), { className: "note bad unsent", textContent }));
    if (form.elements.code) form.elements.code.value = "";
  } finally { form.inert = false; }
}

if (new URLSearchParams(location.search).get("from") === "wall" && !sessionStorage.touched) touch();
if (sessionStorage.touched) {
  document.body.classList.add("kiosk");
  for (const kind of ["pointerdown", "wheel", "keydown"]) addEventListener(kind, touch);
  if (!isPhone()) {
    showOtherSitesAsText();
    addEventListener("click", follow);
    addEventListener("submit", send);
  }
  returnWhenIdle();
}
