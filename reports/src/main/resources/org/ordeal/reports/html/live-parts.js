"use strict";
// What the live page draws: elements, texts, and the timeline of the last two minutes.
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
  function row(name, height, shapes) {
    const line = make("div", "row thin slim");
    const label = make("div", "label");
    label.append(make("b", "", name));
    const lane = draw("svg", {class: "lane", width: "100%", height, role: "img", "aria-label": name + " over the last two minutes"});
    for (const fault of state.faults.filter(f => f.stage !== "refused" && (f.to ?? state.now) > state.now - WINDOW)) {
      lane.append(draw("rect", {class: "band", x: percent(x(fault.from)), y: 0, height: "100%",
        width: percent(Math.max(0.003, x(fault.to ?? state.now) - x(fault.from)))}));
    }
    lane.append(...shapes);
    line.append(label, lane);
    return line;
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
    const rows = [];
    if (state.messages) {
      rows.push(row("Outages", 26, recent(state.messages.outages).map(o =>
        block("down", o.from, o.to, span((o.to ?? state.now) - o.from), "No message was acknowledged for " + span((o.to ?? state.now) - o.from)))));
    }
    for (const fault of recent(state.faults).filter(f => f.stage !== "refused").slice(-8)) {
      rows.push(row(fault.fault, 26, [block("fault", fault.from, fault.to, fault.nodes.join(", "), words(fault))]));
    }
    for (const group of new Set(state.leaders.map(l => l.group))) {
      rows.push(row("Leader of " + group, 26, recent(state.leaders.filter(l => l.group === group)).map(l =>
        block("leader", l.from, l.to, l.node + (l.term === null ? "" : " \u00b7 term " + l.term), l.node + " led " + group))));
    }
    const axis = row("", 18, [2, 1.5, 1, 0.5].map(minutes =>
      draw("text", {class: "tick", x: percent(1 - minutes / 2), y: 13}, minutes * 60 + " s ago")));
    return [...rows, axis];
  }

  return {make, draw, span, count, words, timeline};
})();
