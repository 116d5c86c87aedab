"use strict";
// The state of a page, in the query of its address: it survives a reload, and can be sent to others.
const address = (() => {
  const state = new URLSearchParams(location.search);
  let pending = 0;
  return {
    get: name => state.get(name),
    // An empty value removes its name. Browsers limit how often the address may change.
    set(values) {
      Object.entries(values).forEach(([name, value]) => value === "" ? state.delete(name) : state.set(name, value));
      clearTimeout(pending);
      pending = setTimeout(() => history.replaceState(null, "", Object.assign(new URL(location), {search: state})), 100);
    },
  };
})();

// Returns a test for texts that have all of some words, and none of those that begin with a minus.
function wordFilter(query) {
  const words = query.toLowerCase().split(/\s+/).filter(word => word !== "" && word !== "-");
  return text => words.every(word =>
    word.startsWith("-") ? !text.toLowerCase().includes(word.slice(1)) : text.toLowerCase().includes(word));
}

(() => {
  document.documentElement.classList.add("scripted");

  for (const picture of document.querySelectorAll(".picture")) {
    const note = picture.querySelector(".picture-note");
    for (const bar of picture.querySelectorAll(".operation")) {
      const tell = () => { note.textContent = bar.dataset.note; };
      bar.addEventListener("pointerenter", tell);
      bar.addEventListener("focus", tell);
    }
    const button = picture.querySelector(".scale");
    button.addEventListener("click", () => {
      const pressed = button.getAttribute("aria-pressed") === "true";
      button.setAttribute("aria-pressed", String(!pressed));
      button.textContent = pressed ? "Draw to scale" : "Draw by order";
      for (const shape of picture.querySelectorAll("[data-x]")) {
        for (const name of ["x", "width"]) {
          if (shape.hasAttribute("data-" + name)) {
            const other = shape.getAttribute("data-" + name);
            shape.setAttribute("data-" + name, shape.getAttribute(name));
            shape.setAttribute(name, other);
          }
        }
        if (shape.hasAttribute("data-anchor")) {
          const other = shape.getAttribute("data-anchor");
          shape.setAttribute("data-anchor", shape.getAttribute("text-anchor"));
          shape.setAttribute("text-anchor", other);
        }
      }
    });
  }

  // The list of a store's runs.
  const filter = document.getElementById("run-filter");
  if (filter !== null) {
    const rows = [...document.querySelectorAll(".runs tbody tr")];
    const apply = () => {
      // The word for a verdict asks for that verdict, and not for a text such as "failed-sync".
      const words = filter.value.split(/\s+/);
      const isOutcome = word => /^-?(fail|failed|pass|passed|unknown)$/i.test(word);
      const hasOutcome = wordFilter(words.filter(isOutcome).join(" "));
      const hasText = wordFilter(words.filter(word => !isOutcome(word)).join(" "));
      const matches = row => hasOutcome(row.dataset.outcome) && hasText(`${row.dataset.outcome} ${row.textContent}`);
      const shown = rows.filter(row => !(row.hidden = !matches(row)));
      document.getElementById("run-count").textContent = shown.length < rows.length ? `${shown.length} of ${rows.length}` : "";
    };
    filter.value = address.get("filter") ?? "";
    filter.oninput = () => {
      address.set({filter: filter.value});
      apply();
    };
    apply();
  }

  // The folder of a run may have been moved since its page was written.
  const repeat = document.getElementById("repeat");
  if (repeat !== null && location.protocol === "file:") {
    const path = decodeURIComponent(new URL("./" + repeat.dataset.file, location).pathname).replace(/\/$/, "");
    repeat.textContent = /^[\w./:=,+-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
  }

  // A link may lead into a card that is closed.
  function reveal() {
    const target = document.getElementById(location.hash.slice(1));
    for (let card = target?.closest("details"); card; card = card.parentElement.closest("details")) {
      card.open = true;
    }
    target?.scrollIntoView();
  }
  addEventListener("hashchange", reveal);
  addEventListener("load", reveal);

  addEventListener("beforeprint", () => {
    for (const card of document.querySelectorAll("details")) {
      card.open = true;
    }
  });
})();
