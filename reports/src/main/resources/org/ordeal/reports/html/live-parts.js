"use strict";
// What the live page draws: elements, texts, and the charts of the last two minutes.
const parts = (() => {
  const WINDOW = 120000;
  const SVG = "http://www.w3.org/2000/svg";
  const count = new Intl.NumberFormat("en", {maximumFractionDigits: 0});
  let state = null;

  // Every text gets into the page as a text: nothing of a broker is ever markup.
  function make(tag, name, text) {
    const element = document.createElement(tag);
    if (name) { element.className = name; }
    if (text !== undefined) { element.textContent = text; }
    return element;
  }
  function draw(tag, attributes, text) {
    const shape = document.createElementNS(SVG, tag);
    for (const [name, value] of Object.entries(attributes)) { shape.setAttribute(name, value); }
    if (text !== undefined) { shape.textContent = text; }
    return shape;
  }
  function span(millis) {
    return millis < 10000 ? (millis / 1000).toFixed(1) + " s"
      : millis < 120000 ? Math.round(millis / 1000) + " s" : Math.round(millis / 60000) + " min";
  }
  const words = fault => fault.fault + " of " + (fault.nodes.join(", ") || fault.target);

  const x = time => Math.min(1, Math.max(0, 1 - (state.now - time) / WINDOW));
  const percent = share => (share * 100).toFixed(2) + "%";
  const round = value => {
    const power = 10 ** Math.floor(Math.log10(value));
    return [1, 2, 3, 5, 10].map(f => f * power).find(v => v >= value * 0.999);
  };
  function row(kind, name, legend, height, shapes) {
    const line = make("div", "row " + kind);
    const label = make("div", "label");
    label.append(make("b", "", name));
    if (legend.length > 0) {
      const keys = make("span");
      for (const [tone, text] of legend) { keys.append(make("i", "key " + tone), text + " "); }
      label.append(keys);
    }
    const lane = draw("svg", {class: "lane", width: "100%", height, role: "img", "aria-label": name + " over the last two minutes"});
    for (const fault of state.faults.filter(f => f.stage !== "refused" && (f.to ?? state.now) > state.now - WINDOW)) {
      lane.append(draw("rect", {class: "band", x: percent(x(fault.from)), y: 0, height: "100%",
        width: percent(Math.max(0.003, x(fault.to ?? state.now) - x(fault.from)))}));
    }
    lane.append(...shapes);
    line.append(label, lane);
    return line;
  }
  function curve(values, top, closed) {
    let path = "";
    let last = null;
    for (const [time, value] of values) {
      const place = (x(time) * 1000).toFixed(1);
      path += (path === "" ? closed ? `M${place} 100L` : "M" : "L") + place + " " + (100 - Math.min(1, value / top) * 92).toFixed(1);
      last = place;
    }
    return path === "" ? "M0 0" : closed ? path + `L${last} 100Z` : path;
  }
  function chart(curves, top, unit) {
    const plot = draw("svg", {viewBox: "0 0 1000 100", preserveAspectRatio: "none", width: "100%", height: "100%"});
    plot.append(...curves.map(([kind, values, closed]) => draw("path", {class: kind, d: curve(values, top, closed)})));
    const levels = [0.5, 1].flatMap(share => {
      const y = (100 - share * 92) + "%";
      return [draw("line", {class: "level", x1: 0, x2: "100%", y1: y, y2: y}),
        draw("text", {class: "tick level-text", x: 4, y, dy: 11}, count.format(top * share) + unit)];
    });
    return [plot, ...levels];
  }
  function block(kind, from, to, text, title) {
    const start = x(from);
    const width = Math.max(0.003, x(to ?? state.now) - start);
    const group = draw("g", {});
    group.append(draw("title", {}, title), draw("rect", {class: "span " + kind, x: percent(start), y: 3, height: 20, width: percent(width), rx: 3}));
    // The whole label or its first part, whichever fits; a letter is about 7 px wide.
    const letters = width * Math.min(900, innerWidth * 0.75) / 7 - 1;
    const label = [text, text.split(" \u00b7 ")[0]].find(one => one.length <= letters);
    if (label) {
      group.append(draw("text", {class: "span-text fitted " + kind, x: percent(start + width / 2), y: 17}, label));
    }
    return group;
  }
  // The rows of the last two minutes, the latest moment at the right.
  function timeline(next) {
    state = next;
    const recent = list => list.filter(one => (one.to ?? state.now) > state.now - WINDOW);
    const samples = state.samples.filter(s => s.at > state.now - WINDOW);
    const stored = samples.map(s => [s.at, s.stored]);
    const refused = samples.map(s => [s.at, s.refused]);
    const rows = [row("chart", "Messages a second", [["ok", "stored"], ...(state.messages ? [["bad", "not acknowledged"]] : [])], 96,
      chart([["area ok", stored, true], ["line ok", stored, false], ["area bad", refused, true]],
        round(Math.max(5, ...stored.map(s => s[1]), ...refused.map(s => s[1]))), ""))];
    const timed = samples.filter(s => s.median !== null);
    if (state.messages) {
      const worst = timed.map(s => [s.at, s.worst]);
      rows.push(row("chart", "Latency of a send", [["p50", "median"], ["top", "highest"]], 70,
        chart([["line top", worst, false], ["line p50", timed.map(s => [s.at, s.median]), false]],
          round(Math.max(5, ...worst.map(s => s[1]))), " ms")));
      rows.push(row("thin slim", "Outages", [], 26, recent(state.messages.outages).map(o =>
        block("down", o.from, o.to, span((o.to ?? state.now) - o.from), "No message was acknowledged for " + span((o.to ?? state.now) - o.from)))));
    }
    for (const fault of recent(state.faults).filter(f => f.stage !== "refused").slice(-8)) {
      rows.push(row("thin slim", fault.fault, [], 26, [block("fault", fault.from, fault.to, fault.nodes.join(", "), words(fault))]));
    }
    for (const group of new Set(state.leaders.map(l => l.group))) {
      rows.push(row("thin slim", "Leader of " + group, [], 26, recent(state.leaders.filter(l => l.group === group)).map(l =>
        block("leader", l.from, l.to, l.node + (l.term === null ? "" : " \u00b7 term " + l.term), l.node + " led " + group))));
    }
    const axis = row("thin slim", "", [], 18, [2, 1.5, 1, 0.5].map(minutes =>
      draw("text", {class: "tick", x: percent(1 - minutes / 2), y: 13}, minutes * 60 + " s ago")));
    return [...rows, axis];
  }

  return {make, draw, span, count, words, timeline};
})();
