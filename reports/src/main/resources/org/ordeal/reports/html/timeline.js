// The timeline: lanes and charts over one axis, with zoom. Times are seconds since the start of the run.
// It sends the events "moment" and "view" from #tracks.
const timeline = (() => {
  const MIN_VIEW = 0.05;
  const PALETTE = ["blue", "orange", "teal", "purple", "pink", "unsure", "ink", "good", "soft", "bad"];
  const tracks = byId("tracks");
  const spans = all("[data-from]", tracks).map(element =>
    ({element, from: element.dataset.from / 1e9, to: element.dataset.to / 1e9}));
  const times = spans.flatMap(span => [span.from, span.to]).filter(Number.isFinite);
  const start = Math.max(0, data.start / 1e9);
  const end = times.reduce((a, b) => Math.max(a, b), Math.max(start + 1, data.end / 1e9)) * 1.005;
  const bin = data.bin / 1e9;
  const view = {from: start, to: end};
  const charts = [];
  let selected = null;

  const events = (...names) => data.events.filter(event => names.includes(event[1]))
    .map(([nanos, name, type, value]) => ({at: nanos / 1e9, name, type, value}));
  const having = name => spans.filter(span => span.element.classList.contains(name));
  const share = at => (at - view.from) / (view.to - view.from);
  const clamp = (value, min, max) => Math.min(max, Math.max(min, value));
  const nodes = distinct(data.roles.map(role => role.node));

  function nodeColour(node) {
    if (!nodes.includes(node)) {
      nodes.push(node);
    }
    return PALETTE[nodes.indexOf(node) % PALETTE.length];
  }

  // Ordeal's own steps.
  function addOwn(element, title, from, to) {
    byId(element.matches(".pause,.warm-up") ? "pauses" : "steps").append(Object.assign(element, {title}));
    spans.push({element, from, to});
  }

  function addSteps(changes, begins, style, label, title) {
    changes.forEach((change, i) => {
      if (begins(change) && !(i > 0 && begins(changes[i - 1]))) {
        addOwn(make("span", style, label), title, change.at, changes.slice(i).find(next => !begins(next))?.at ?? end);
      }
    });
  }

  const loadEnd = data.lastWrite > 0 ? data.lastWrite / 1e9 : end;
  events("load-carried").forEach(({at}) => addOwn(make("span", "own warm-up", "warm-up"), "warm-up", start, at));
  addSteps(events("load-paused", "load-resumed"), event => event.name === "load-paused",
    "own pause", "load paused", "Ordeal pauses the load");
  if (loadEnd < end && !having("pause").some(pause => pause.to === end)) {
    addOwn(make("span", "own pause", "no more sends"), "Ordeal sends no more", loadEnd, end);
  }
  const restarts = events("restart-brokers");
  // Roles are not watched through the closing restart.
  having("role").forEach(role => { role.to = Math.max(role.from, Math.min(role.to, restarts.find(one => one.at > role.from)?.at ?? end)); });
  addSteps(restarts, event => event.type === "invoke", "own restart", "restart", "Ordeal restarts all brokers");
  const reads = data.own.flatMap((count, i) => count > 0 ? [start + i * bin] : []);
  const apart = (at, next) => !(next - at < 2 + bin);
  const readEnds = reads.filter((at, i) => apart(at, reads[i + 1]));
  reads.filter((at, i) => apart(reads[i - 1], at)).forEach((at, i) =>
    addOwn(make("span", "own", "reads"), "Ordeal reads the replicas", at, readEnds[i] + bin));
  events("dump-threads").forEach(({at}) =>
    addOwn(button("mark dump", () => select(at, "threads")), "Thread dumps", at, NaN));
  const bands = [[having("fault"), () => colour("band")], [having("pause"), () => colour("soft") + "26"]];

  function drawBands({ctx, bbox}) {
    ctx.save();
    ctx.fillStyle = colour("faint");
    ctx.fillRect(bbox.left, 0, bbox.width, ctx.canvas.height);
    for (const [some, fill] of bands) {
      ctx.fillStyle = fill();
      for (const span of some) {
        const [from, to] = [span.from, span.to].map(at => clamp(share(at), 0, 1) * bbox.width);
        ctx.fillRect(bbox.left + from, 0, to - from, ctx.canvas.height);
      }
    }
    ctx.restore();
  }

  const shared = {legend: {show: false}, cursor: {show: false}, padding: [0, 0, 1, 0]};
  const timeScale = {time: false, range: () => [view.from, view.to]};
  const ruler = plotIn(byId("axis"), {...shared, height: 20, scales: {x: timeScale}, series: [{}, {points: {show: false}}],
    axes: [axis({side: 0, size: 17, gap: 2, space: 60,
      values: (_, ticks) => ticks.map(at => Math.abs(share(at) - 0.5) > 0.48 ? "" : +at.toFixed(3))}), {show: false}],
  }, [[start, end], [0, 0]]);

  // Adds a chart. Each line is [label, colour]; values() returns the columns for the present view.
  function addChart(parent, title, lines, format, values, {scale, filled, reach} = {}) {
    const box = make("div", "plot");
    Object.assign(box, {role: "img", ariaLabel: title + " over time"});
    const figures = lines.map(() => make("b", ""));
    let plot = null;
    let columns = [[]];
    // Bars are stacked: each is drawn as high as itself and those that will be drawn over it.
    const drawn = () => (columns = values()).map((column, i) => !filled || i === 0 ? column
      : column.map((_, x) => sum(columns.map((other, n) => n >= i && plot?.series[n].show !== false ? other[x] : 0))));
    const keys = lines.map(([label, tone], i) => {
      const key = make("i", "key");
      key.style.background = `var(--${tone})`;
      return button("", ({currentTarget}) => {
        plot.setSeries(i + 1, {show: !plot.series[i + 1].show});
        plot.setData(drawn());
        currentTarget.ariaPressed = plot.series[i + 1].show;
      }, key, label + " ", figures[i]);
    });
    parent.append(make("div", "track series", make("div", "caption", make("b", "", title), ...keys), box));
    const options = {...shared, height: 72, hooks: {drawClear: [drawBands]},
      scales: {x: timeScale, y: scale ?? {range: (_, min, max) => [0, Math.max(1, max) * 1.15]}},
      axes: [{show: false}, axis({size: 56, gap: 4, space: 20, grid: {stroke: () => colour("soft") + "22", width: 1},
        ...scale === LOG_SCALE && {splits: powersOfTen}, filter: (_, ticks) => ticks,
        values: (self, ticks) => ticks.map(at => Math.abs(self.valToPos(at, "y") - 36) > 31 ? "" : format(at))})],
      series: [{}, ...lines.map(([, tone]) => ({stroke: () => colour(tone), width: 1.5, 
        points: {show: () => !filled && length() / reach < 400, size: 3, width: 0, fill: () => colour(tone)},
        ...filled && {paths: uPlot.paths.bars({size: [1, Infinity]}), width: 0, fill: () => colour(tone)}}))]};
    charts.push({
      draw() {
        if (plot !== null) {
          plot.setData(drawn());
        } else if (!parent.closest("details:not([open])")) {
          plot = plotIn(box, options, drawn());
        }
      },
      read(at) {
        const xs = columns[0];
        const i = xs.reduce((best, x, next) => Math.abs(x - at) < Math.abs(xs[best] - at) ? next : best, 0);
        const near = at !== null && Math.abs(xs[i] - at) <= (reach ?? xs[1] - xs[0]);
        figures.forEach((figure, line) => {
          const value = near ? columns[line + 1][i] : null;
          figure.textContent = value === null ? "" : format(value);
        });
      },
    });
  }

  // Draws rows [time, ...values]. No line crosses a time without samples.
  function addSamples(parent, title, lines, format, rows, scale) {
    const steps = rows.slice(1).map((row, i) => row[0] - rows[i][0]).sort((a, b) => a - b);
    const reach = steps[steps.length >> 1] ?? 1;
    const broken = rows.flatMap((row, i) => rows[i + 1]?.[0] - row[0] > 2.5 * reach ? [row, [row[0] + reach]] : [row]);
    const columns = [null, ...lines].map((_, i) => broken.map(row => row[i] ?? null));
    if (rows.length > 0) {
      addChart(parent, title, lines, format, () => columns, {scale, reach});
    }
  }

  function addByNode(parent, title, format, samples) {
    const names = distinct(samples.flatMap(([, values]) => Object.keys(values)));
    addSamples(parent, title, names.map(name => [named(name), nodeColour(name)]), format,
      samples.map(([at, values]) => [at, ...names.map(name => values[name])]));
  }

  // Returns rates from bins that are merged to a few pixels each.
  function rates(outcomes) {
    const merged = Math.ceil((view.to - view.from) / bin / Math.max(50, ruler.width / 5));
    const columns = [[], [], [], []];
    const first = Math.max(0, Math.floor((view.from - start) / bin / merged) - 1) * merged;
    for (let i = first; start + (i - merged) * bin <= view.to; i += merged) {
      columns[0].push(start + (i + merged / 2) * bin);
      outcomes.forEach((counts, n) => columns[n + 1].push(sum(counts.slice(i, i + merged)) / merged / bin));
    }
    return columns;
  }

  const sum = counts => counts.reduce((a, b) => a + b, 0);
  const mapValues = (object, change) => Object.fromEntries(Object.entries(object).map(([name, value]) => [name, change(value, name)]));
  const groups = new Map(data.roles.map(role => [role.node, role.group]));
  const logEnds = events("log-ends").map(({at, value}) => ({at, ends: value, lag: mapValues(value, (own, node) =>
    Math.max(...Object.keys(value).filter(other => groups.get(other) === groups.get(node)).map(other => value[other])) - own)}));
  const processors = (part) => events("processors").map(({at, value}) =>
    [at - value.ms / 2000, mapValues(value.ran_waited_longest_ms ?? {}, millis => 100 * millis[part] / value.ms)]);
  const percent = value => Math.round(value) + "%";
  const weight = kind => kind === "send" ? Infinity : sum(data.load[kind].map(sum));
  Object.keys(data.load).sort((a, b) => weight(b) - weight(a)).forEach((kind, i) => {
    const parent = byId(i === 0 || /^program-(send|receive)/.test(kind) ? "charts" : "more-charts");
    addChart(parent, kind + (data.simulated ? " per simulated second" : " per second"), [["ok", "blue"], ["refused", "bad"], ["no clear answer", "amber"]],
      brief, () => rates(data.load[kind]), {filled: true});
    addSamples(parent, kind + " latency", [["maximum", "soft"], ["99 %", "orange"], ["median", "blue"]], duration,
      (data.latency[kind] ?? []).map(one => [one.nanos / 1e9, ...[one.max, one.p99, one.p50].map(nanos => Math.max(1000, nanos))]), LOG_SCALE);
  });
  addByNode(byId("charts"), "replication lag", bytes, logEnds.map(one => [one.at, one.lag]));
  addByNode(byId("charts"), "processor use", percent, processors(0));
  addByNode(byId("more-charts"), "wait for a processor", percent, processors(2));

  function place(element, from, to) {
    element.hidden = from === null || from > view.to || (Number.isNaN(to) ? from : to) < view.from;
    const [left, right] = [from, to].map(at => clamp(share(at), 0, 1));
    element.style.left = left * 100 + "%";
    if (!Number.isNaN(to)) {
      element.style.width = (right - left) * 100 + "%";
      element.classList.toggle("cramped", (right - left) * ruler.width < element.textContent.length * 7 + 8);
    }
  }

  function read(at) {
    const active = spans.filter(span => span.from <= at && at < span.to && span.element.matches(".fault,.leader,.own"));
    byId("readout").textContent = byId("pointer").hidden ? "Click to inspect a moment. Drag to zoom."
      : [clock(at), ...active.map(span => span.element.title)].join(" · ");
    charts.forEach(chart => chart.read(at));
  }

  function show(from, length) {
    length = clamp(length, MIN_VIEW, end - start);
    view.from = clamp(from, start, end - length);
    view.to = view.from + length;
    Object.assign(tracks.dataset, view);
    address.set({view: length >= end - start ? "" : `${view.from.toFixed(3)}-${view.to.toFixed(3)}`});
    all("#zoom-out,#zoom-reset,#earlier,#later").forEach(one => { one.disabled = length >= end - start; });
    ruler.setData(ruler.data);
    charts.forEach(chart => chart.draw());
    spans.forEach(span => place(span.element, span.from, span.to));
    place(byId("pin"), selected, NaN);
    byId("pointer").hidden = true;
    read(selected);
    tracks.dispatchEvent(new Event("view"));
  }

  const length = () => view.to - view.from;
  const centre = () => byId("pin").hidden ? view.from + length() / 2 : selected;
  const zoom = (factor, at = centre()) => show(at - share(at) * Math.max(MIN_VIEW, length() * factor), length() * factor);
  const pan = part => show(view.from + part * length(), length());
  const reset = () => show(start, Infinity);

  function select(at, tab) {
    selected = at;
    if (at < view.from || at > view.to) {
      show(at - length() / 2, length());
    }
    place(byId("pin"), at, NaN);
    read(at);
    tracks.dispatchEvent(new CustomEvent("moment", {detail: {at, tab}}));
  }

  // One handler serves lanes and charts alike, for a mouse and for a finger.
  function timeAt(event) {
    const box = byId("overlay").getBoundingClientRect();
    return view.from + clamp((event.clientX - box.left) / box.width, 0, 1) * length();
  }

  let pressed = null;
  const dragged = event => [timeAt(pressed), timeAt(event)].sort((a, b) => a - b);
  tracks.onpointerdown = event => {
    if (event.button === 0 && event.target.closest(".strip,.plot") && !event.target.matches(".mark")) {
      pressed = event;
    }
  };
  tracks.onpointermove = event => {
    if (event.target.closest(".caption") === null) { // Its buttons must not move under the pointer.
      place(byId("pointer"), timeAt(event), NaN);
      read(timeAt(event));
    }
    if (pressed !== null) {
      place(byId("brush"), ...dragged(event));
    }
  };
  tracks.onpointerleave = () => {
    byId("pointer").hidden = true;
    read(selected);
  };
  document.onpointerup = document.onpointercancel = event => {
    if (pressed !== null && event.type === "pointerup") {
      const [from, to] = dragged(event);
      if (Math.abs(event.clientX - pressed.clientX) > 6) {
        show(from, to - from);
      } else {
        select(from);
      }
    }
    pressed = null;
    byId("brush").hidden = true;
  };
  tracks.ondblclick = event => { event.target.closest(".strip,.plot") && reset(); };
  tracks.addEventListener("wheel", event => {
    if (event.ctrlKey || event.metaKey) {
      event.preventDefault();
      zoom(Math.exp(clamp(event.deltaY, -40, 40) / 100), timeAt(event));
    }
  }, {passive: false});
  tracks.onkeydown = event => {
    const step = part => () => select(clamp((selected ?? view.from) + part * length(), start, end));
    const action = {ArrowLeft: step(-0.01), ArrowRight: step(0.01), "+": () => zoom(0.5), "-": () => zoom(2), 0: reset}[event.key];
    if (action && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      action();
    }
  };
  byId("zoom-in").onclick = () => zoom(0.5);
  byId("zoom-out").onclick = () => zoom(2);
  byId("zoom-reset").onclick = reset;
  byId("earlier").onclick = () => pan(-0.5);
  byId("later").onclick = () => pan(0.5);
  byId("more").ontoggle = () => pan(0);
  ruler.hooks.setSize = [() => spans.forEach(span => place(span.element, span.from, span.to))];
  const [from, to] = (address.get("view") ?? "").split("-").map(parseFloat);
  if (from < to) {
    show(from, to - from);
  } else {
    reset();
  }
  return {start, select, share, having, events, logEnds, groups, nodeColour};
})();
