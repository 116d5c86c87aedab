"use strict";
(() => {
  document.documentElement.classList.add("scripted");
  const data = JSON.parse(document.getElementById("data").textContent);
  const length = data.end - data.start;
  const area = document.getElementById("cursor-area");
  const readout = document.getElementById("readout");
  const number = new Intl.NumberFormat("en", {maximumFractionDigits: 1});

  function say(target, parts) {
    target.replaceChildren(...parts.map(([name, value]) => {
      const part = document.createElement("span");
      const label = document.createElement("span");
      label.className = "muted";
      label.textContent = name + " ";
      const strong = document.createElement("b");
      strong.textContent = value;
      part.append(label, strong);
      return part;
    }));
  }

  function show(seconds) {
    area.classList.add("pointed");
    const share = Math.min(1, Math.max(0, (seconds - data.start) / length));
    for (const line of area.querySelectorAll(".cursor")) {
      line.setAttribute("x1", share * 100 + "%");
      line.setAttribute("x2", share * 100 + "%");
    }
    const parts = [["at", seconds.toFixed(2) + " s"]];
    const leaders = data.leaders.filter(s => s[0] <= seconds && seconds < s[1]).map(s => s[2]);
    if (data.leaders.length > 0) {
      parts.push(["master", leaders.length > 0 ? leaders.join(", ") : "none"]);
    }
    const faults = data.faults.filter(s => s[0] <= seconds && seconds <= s[1]).map(s => s[2]);
    if (faults.length > 0) {
      parts.push(["fault", faults.join("; ")]);
    }
    const bin = Math.floor((seconds - data.start) / data.bin);
    for (const [kind, rates] of Object.entries(data.rates)) {
      if (bin < rates.ok.length) {
        parts.push([kind, number.format(rates.ok[bin]) + "/s"
          + (rates.bad[bin] > 0 ? ", " + number.format(rates.bad[bin]) + "/s unsuccessful" : "")]);
      }
    }
    for (const [kind, points] of Object.entries(data.latency)) {
      let best = null;
      for (const point of points) {
        if (best === null || Math.abs(point[0] - seconds) < Math.abs(best[0] - seconds)) {
          best = point;
        }
      }
      if (best !== null) {
        parts.push([kind + " 50 % / 99 % / max", best[1] + " / " + best[2] + " / " + best[3]]);
      }
    }
    say(readout, parts);
  }

  if (area !== null && data.end > 0) {
    let at = data.start;
    const lanes = area.querySelector(".lane");
    area.addEventListener("pointermove", event => {
      const box = lanes.getBoundingClientRect();
      if (event.clientX >= box.left && event.clientX <= box.right) {
        at = data.start + (event.clientX - box.left) / box.width * length;
        show(at);
      }
    });
    area.addEventListener("keydown", event => {
      const step = {ArrowLeft: -1, ArrowRight: 1, PageUp: -10, PageDown: 10}[event.key];
      if (step !== undefined || event.key === "Home" || event.key === "End") {
        at = event.key === "Home" ? data.start : event.key === "End" ? data.end
          : Math.min(data.end, Math.max(data.start, at + step * length / 200));
        show(at);
        event.preventDefault();
      }
    });
    area.addEventListener("focus", () => show(at));

    // A click on an anomaly pins its moment, and tells its message's life under the marks.
    const story = document.getElementById("story");
    for (const link of document.querySelectorAll("[data-story]")) {
      link.addEventListener("click", event => {
        event.preventDefault();
        const target = link.getAttribute("href");
        const life = document.querySelector(target + " .life");
        const pin = () => show(at = Number(life.dataset.at) / 1e9);
        for (const mark of area.querySelectorAll("[data-story]")) {
          mark.classList.toggle("chosen", mark.getAttribute("href") === target);
        }
        story.replaceChildren(life.cloneNode(true));
        area.onpointerleave = pin;
        pin();
        story.scrollIntoView({block: area.contains(link) ? "nearest" : "center"});
      });
    }
  }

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

  addEventListener("beforeprint", () => {
    for (const card of document.querySelectorAll("details")) {
      card.open = true;
    }
  });
})();
