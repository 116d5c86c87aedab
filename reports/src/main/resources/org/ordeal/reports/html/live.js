(() => {
  const {make, draw, span, count, words, timeline} = parts;
  const faults = JSON.parse(document.getElementById("data").textContent).faults;
  const at = id => document.getElementById(id);
  const CUTS = ["timeout", "resetpeer", "limitdata"];
  let state = null;
  let aimed = "leader";

  function set(element, text) {
    if (element.textContent !== text) { element.textContent = text; }
  }
  const memory = new Map();
  // Lists are made anew only when they have changed, so that a selection or a focus stays.
  function fill(id, key, children) {
    const text = JSON.stringify(key);
    if (memory.get(id) !== text) {
      memory.set(id, text);
      at(id).replaceChildren(...children());
    }
  }
  function clock(millis) {
    return new Date(Date.now() - state.now + millis).toLocaleTimeString("en-GB");
  }
  const active = () => state.faults.filter(f => !["healed", "refused"].includes(f.stage));

  // ---- headline and tiles -----------------------------------------------------------------------

  const SIGNS = {good: "M3.5 8.5l3 3 6-7", bad: "M4 4l8 8M12 4l-8 8", unsure: "M8 3.5v5.5M8 12.3v.2", plain: "M4 8h.1M8 8h.1M12 8h.1"};
  function headline(tone, text, reason) {
    const head = at("head");
    if (memory.get("tone") !== tone) {
      memory.set("tone", tone);
      head.className = "verdict " + tone;
      const icon = draw("svg", {class: "icon", viewBox: "0 0 16 16"});
      icon.append(draw("path", {d: SIGNS[tone]}));
      at("sign").replaceChildren(icon);
    }
    set(at("headline"), text);
    set(at("reason"), reason);
  }
  function summary() {
    if (state.nodes.length === 0) {
      return ["plain", "Starting", "The nodes are being started."];
    }
    const groups = [...new Set(state.nodes.filter(n => n.kind === "broker").map(n => n.group))];
    const leading = group => state.leaders.find(l => l.group === group && l.to === null);
    const orphans = groups.filter(group => !leading(group));
    const harms = active();
    const outages = state.messages ? state.messages.outages : [];
    const outage = outages.find(o => o.to === null);
    const under = harms.length === 0 ? "" : " Active: " + harms.map(words).join("; ") + ".";
    const who = groups.filter(leading).slice(0, 4).map(group => {
      const leader = leading(group);
      return leader.node + " leads " + group + (leader.term === null ? "" : " in term " + leader.term);
    }).join(", ");
    if (orphans.length > 0) {
      const since = Math.max(0, ...state.leaders.filter(l => l.group === orphans[0]).map(l => l.to));
      return ["bad", "No leader", orphans.join(", ") + (orphans.length === 1 ? " has" : " have")
        + " had no leader for " + span(state.now - since) + "." + under];
    }
    if (outage) {
      return ["bad", "Outage", "No message was acknowledged for "
        + span(state.now - outage.from) + ". " + who + "." + under];
    }
    return harms.length > 0
      ? ["unsure", "Serving under " + (harms.length === 1 ? "a fault" : harms.length + " faults"), who + "." + under]
      : ["good", "Serving", who + ". No fault is active."];
  }
  function tile(name, value, hint, tone) {
    const item = make("li", "tile" + (tone ? " " + tone : ""));
    item.append(make("b", "", value), make("span", "name", name), make("span", "hint", hint));
    return item;
  }
  function tiles() {
    const shown = [];
    const messages = state.messages;
    if (messages) {
      const outage = messages.outages.at(-1);
      const read = messages.lastRead;
      const open = messages.refused + messages.unknown;
      shown.push(["Last outage", outage ? span((outage.to ?? state.now) - outage.from) : "none",
        outage ? "without an acknowledgement, from " + clock(outage.from) : "every send was answered",
        outage && outage.to === null ? "alarm" : ""]);
      shown.push(["Acknowledged", count.format(messages.acknowledged),
        open === 0 ? "of this page's messages" : count.format(open) + " were refused or are unknown", ""]);
      const lost = read ? read.counts.lost + read.counts.unreadable : 0;
      const known = read && (lost > 0 || !read.trouble);
      shown.push(["Lost", known ? count.format(lost) : "?",
        known ? "of " + count.format(read.counts.acknowledged) + " acknowledged, read at " + clock(read.at) : "read back to find out",
        known ? lost > 0 ? "alarm" : "calm" : ""]);
      const program = read?.program ?? {flows: [], mistakes: [], warnings: [], unknown: []};
      for (const text of [...program.mistakes, ...program.warnings, ...program.unknown]) {
        shown.push(["Your clients", "?", text, "alarm"]);
      }
      for (const flow of program.flows) {
        const missing = flow.lost + flow.missed;
        shown.push([flow.title, count.format(missing) + " missing", flow.lines.join("; "), missing > 0 ? "alarm" : ""]);
      }
    }
    fill("tiles", shown, () => shown.map(t => tile(...t)));
  }

  // ---- the map of nodes and links ---------------------------------------------------------------

  function look(node) {
    if (node.kind === "client" && state.nameServer !== "") { return ["yours", "your clients"]; }
    if (node.state !== "running") { return ["broken", node.state === "gone" ? "down" : node.state]; }
    if (node.kind !== "broker") { return ["serves", node.kind === "client" ? "sends" : "serves"]; }
    const term = node.term === null ? "" : ", term " + node.term;
    const period = state.leaders.find(l => l.group === node.group && l.to === null);
    if (node.role === "leader") {
      return period && period.node === node.name ? ["leader", "leads" + term] : ["doubtful", "claims to lead" + term];
    }
    return node.role === "follower" ? ["follower", "follows" + term] : ["doubtful", node.role === "" ? "starting" : "no answer"];
  }
  function map() {
    const ranks = [["nameserver", ""], ["controller", ""]];
    for (const node of state.nodes) {
      if (node.kind === "broker" && !ranks.some(r => r[1] === node.group)) { ranks.push(["broker", node.group]); }
    }
    ranks.push(["client", ""]);
    const names = ranks.map(([kind, group]) =>
      state.nodes.filter(n => n.kind === kind && (group === "" || n.group === group)).map(n => n.name)).filter(r => r.length > 0);
    fill("rows", names, () => names.map(rank => {
      const row = make("div", "rank");
      row.append(...rank.map(name => {
        const card = make("button", "node");
        card.type = "button";
        card.dataset.node = name;
        card.append(make("b", "", name), make("span"));
        card.addEventListener("click", () => { aim(aimed === name ? "leader" : name); });
        return card;
      }));
      return row;
    }));
    const hit = new Set(active().flatMap(f => f.nodes));
    for (const node of state.nodes) {
      const card = document.querySelector("[data-node=" + CSS.escape(node.name) + "]");
      const [tone, text] = look(node);
      const name = "node " + tone + (hit.has(node.name) ? " hit" : "");
      if (card.className !== name) { card.className = name; }
      card.setAttribute("aria-pressed", String(aimed === node.name));
      card.title = node.address;
      set(card.lastChild, text);
    }
    wires();
  }
  function wires() {
    const box = at("map").getBoundingClientRect();
    const places = {};
    for (const card of document.querySelectorAll("[data-node]")) {
      const place = card.getBoundingClientRect();
      places[card.dataset.node] = {x: place.left - box.left + place.width / 2, y: place.top - box.top + place.height / 2,
        half: place.height / 2, wide: place.width};
    }
    const harmed = wire => wire.harm === "" ? "" : CUTS.some(c => wire.harm.includes(c)) ? "cut" : "slow";
    fill("wires", [state.links, places], () => [...state.links].sort((a, b) => harmed(a).localeCompare(harmed(b))).map(wire => {
      const [a, b] = [places[wire.from], places[wire.to]];
      const level = Math.abs(a.y - b.y) < 4;
      // Neighbours are joined directly; others of a row by an arc below it.
      const dip = level && Math.abs(a.x - b.x) > 1.9 * a.wide ? a.half + 34 : 0;
      const path = dip === 0 ? `M${a.x} ${a.y}L${b.x} ${b.y}`
        : `M${a.x} ${a.y + a.half - 4}C${a.x} ${a.y + dip} ${b.x} ${b.y + dip} ${b.x} ${b.y + b.half - 4}`;
      return draw("path", {class: "wire " + harmed(wire), d: path});
    }));
  }

  // ---- lists ------------------------------------------------------------------------------------

  function events() {
    const all = [];
    for (const fault of state.faults) {
      if (fault.stage === "refused") {
        all.push([fault.from, "bad", fault.fault + " was not injected: " + fault.trouble]);
        continue;
      }
      all.push([fault.from, "bad", words(fault) + " began"]);
      if (fault.to !== null) { all.push([fault.to, "good", words(fault) + " was healed"]); }
    }
    const last = {};
    for (const period of state.leaders) {
      const gap = last[period.group];
      const text = period.node + " leads " + period.group + (period.term === null ? "" : " in term " + period.term);
      all.push([period.from, "", gap === undefined || period.from - gap < 50 ? text : text + ", after " + span(period.from - gap) + " without a leader"]);
      if (period.to !== null) { last[period.group] = period.to; }
    }
    for (const outage of state.messages ? state.messages.outages : []) {
      if (outage.to !== null) {
        all.push([outage.to, "", "messages are acknowledged again, after " + span(outage.to - outage.from)]);
      }
    }
    all.sort((a, b) => b[0] - a[0]);
    fill("events", all.slice(0, 60), () => all.slice(0, 60).map(([time, tone, text]) => {
      const item = make("li");
      item.append(make("time", "", clock(time)), make("span", tone, text));
      return item;
    }));
  }

  // ---- commands ---------------------------------------------------------------------------------

  async function command(name, body, button) {
    const said = at("said");
    said.className = "said";
    said.textContent = "\u2026";
    if (button) { button.disabled = true; }
    try {
      const answer = await fetch(name, {method: "POST", headers: {"Content-Type": "application/json"}, body: JSON.stringify(body)});
      const done = answer.headers.get("Content-Type") === "application/json" ? await answer.json() : {exitCode: 64, sentence: await answer.text()};
      said.textContent = done.sentence;
      said.classList.toggle("bad", done.exitCode !== 0);
    } catch (unreachable) {
      said.textContent = "The cluster's keeper does not answer: " + unreachable.message;
      said.classList.add("bad");
    } finally {
      if (button) { button.disabled = false; }
    }
  }
  const QUICK = [["Kill", "kill"], ["Pause", "pause"], ["Cut off", "partition"], ["Cut the power", "power-loss"], ["Slow network", "latency"], ["Slow disk", "slow-fsync"]];
  function options(select, names, chosen) {
    select.replaceChildren(...names.map(name => { const option = make("option", "", name); option.value = name; return option; }));
    if (names.includes(chosen)) { select.value = chosen; }
  }
  const nodes = () => state.nodes.map(n => n.name);
  const can = (fault, target) => fault !== undefined && fault.refusal === null && (fault.targets.includes(target) || nodes().includes(target));
  function aim(target) {
    aimed = target;
    at("aim").value = target;
    for (const button of at("quick").children) {
      button.disabled = !can(faults.find(f => f.name === button.dataset.fault), target);
    }
    map();
  }
  function choose() {
    const fault = faults.find(f => f.name === at("fault").value);
    at("description").textContent = fault.refusal ?? "It " + fault.description + ".";
    options(at("target"), [...fault.targets, ...nodes()], fault.targets.includes("leader") ? "leader" : fault.targets[0]);
    at("settings").replaceChildren(...fault.settings.map(setting => {
      const field = make("div", "field");
      const label = make("label", "", setting.name);
      label.htmlFor = "set-" + setting.name;
      label.title = setting.description;
      const input = make(setting.choices.length > 0 ? "select" : "input");
      if (setting.choices.length > 0) { options(input, setting.choices, String(setting.defaultValue)); } else { input.value = String(setting.defaultValue); }
      input.id = label.htmlFor;
      input.dataset.setting = setting.name;
      field.append(label, input);
      return field;
    }));
  }
  function control() {
    at("control").hidden = false;
    at("quick").replaceChildren(...QUICK.filter(([, name]) => faults.some(f => f.name === name)).map(([text, name]) => {
      const button = make("button", "act harm", text);
      button.dataset.fault = name;
      button.title = "It " + faults.find(f => f.name === name).description;
      button.addEventListener("click", () => command("inject", {fault: name + ":" + aimed}));
      return button;
    }));
    options(at("aim"), ["leader", "follower", "all", "majority", "minority", ...nodes()], aimed);
    at("aim").addEventListener("change", () => aim(at("aim").value));
    options(at("fault"), faults.map(f => f.name));
    at("fault").addEventListener("change", choose);
    choose();
    at("order").addEventListener("submit", event => {
      event.preventDefault();
      const settings = [...document.querySelectorAll("[data-setting]")].map(i => i.dataset.setting + "=" + i.value);
      command("inject", {fault: [at("fault").value + ":" + at("target").value, ...settings].join("@")});
    });
    at("heal").addEventListener("click", () => command("heal", {}));
    at("send").addEventListener("click", () => command("send", {count: Number(at("count").value)}, at("send")));
    at("read").addEventListener("click", () => command("read", {}, at("read")));
    at("rate").value = state.messages.perSecond;
    at("rate").addEventListener("change", () => command("rate", {perSecond: Number(at("rate").value)}));
    aim(aimed);
  }
  function harms() {
    const present = active();
    at("heal").disabled = present.length === 0;
    at("heal").classList.toggle("heals", present.length > 0);
    fill("active", present.map(f => [f.number, f.stage, f.nodes]), () => present.map(fault => {
      const item = make("li");
      const button = make("button", "act", "Heal");
      button.disabled = fault.stage !== "in force";
      button.addEventListener("click", () => command("heal", {number: fault.number}));
      item.append(make("span", "", words(fault) + (fault.stage === "in force" ? "" : ": " + fault.stage)), button);
      return item;
    }));
  }

  // ---- the stream -------------------------------------------------------------------------------

  function show(next) {
    const first = state === null;
    state = next;
    set(at("what"), "Ordeal \u00b7 " + state.system + " \u00b7 " + state.configuration);
    if (first) { control(); }
    headline(...summary());
    tiles();
    map();
    at("timeline").replaceChildren(...timeline(state));
    events();
    harms();
    at("clients").hidden = state.nameServer === "";
    set(at("address"), "NAMESRV_ADDR=" + state.nameServer);
  }
  const stream = new EventSource("events");
  stream.onmessage = event => {
    document.body.classList.remove("gone");
    show(JSON.parse(event.data));
  };
  stream.onerror = () => {
    document.body.classList.add("gone");
    headline("plain", "Not connected", "The cluster was stopped, or its keeper does not answer. This page tries again by itself.");
  };
  addEventListener("resize", () => { if (state !== null) { wires(); } });
})();
