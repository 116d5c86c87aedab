// The inspector: logs, replicas and thread dumps at the selected moment or anomaly.
(() => {
  const PAGE = 50;
  const [ROUTINE, NORMAL, WARNING] = [0, 1, 2];
  // Apache's lines for each connection and each idle round, which would bury the rest.
  const ROUTINE_LINE = new RegExp("^WARN \\S+ - skip revive topic|^INFO .*(" + [
    "NETTY \\w+ PIPELINE", "(create|[cC]lose)Channel", "Code Distribution", "scanNotActiveBroker",
    "PERF_COUNTER", "WATERMARK]", "findPutMessageEntireTimePX", "PopBuffer]scan", "clear all data",
    "start revive", "old offset is", "ck listSize=0", "has no new msg",
    "(service|makestop|shutdown) thread", "elapsed time: 0ms", "service (started|end)",
  ].join("|") + ")");
  const inspector = byId("inspector");
  const evidence = byId("evidence");
  let moment = null;
  let life = null;
  let story = "";
  let started = false;

  const lines = [];
  for (const {node, files} of [...data.logs, {node: "clients", files: data.errors}]) {
    if (Object.keys(files).length > 0) {
      byId("node").append(new Option(named(node), node));
    }
    for (const [file, entries] of Object.entries(files)) {
      for (const [millis, number, text, omitted] of entries) {
        lines.push({at: millis / 1000, node, file, number, text, omitted, warns: /^(WARN|ERROR)/.test(text)});
      }
    }
  }
  const addStep = (at, text) => Number.isFinite(at) && lines.push({at, text, node: "Ordeal", file: "", number: 0});
  for (const {element, from, to} of [...timeline.having("fault"), ...timeline.having("own")]) {
    addStep(from, "Begins: " + element.title);
    addStep(to, "Ends: " + element.title);
  }
  timeline.having("role").forEach(({element, from}) => addStep(from, element.title));
  timeline.events("start").forEach(({at, type, value}) =>
    addStep(at, (type === "fail" ? "Ordeal could not start " : "Ordeal has started ") + named(value?.node)));
  lines.sort((a, b) => a.at - b.at || a.number - b.number);

  // Returns a test of a node and its text against the filters.
  function filter() {
    const matches = wordFilter(byId("filter").value);
    const only = byId("node").value;
    return (node, text) => (only === "" || node === only || node === "Ordeal") && matches(text);
  }

  let matching = [];
  function match() {
    const passes = filter();
    const min = Number(byId("level").value);
    const level = line => line.level ??= ROUTINE_LINE.test(line.text) ? ROUTINE : line.warns || line.file === "" ? WARNING : NORMAL;
    matching = lines.filter(line => level(line) >= min && passes(line.node, `${named(line.node)} ${line.file.slice(line.file.lastIndexOf("/") + 1)} ${line.text}`));
    drawHits();
  }

  // Shows in the timeline where the filter matches, or else where servers warn.
  function drawHits() {
    const searching = byId("filter").value.trim() !== "";
    const counts = new Array(200).fill(0);
    for (const line of matching.filter(one => searching || one.warns && one.node !== "clients")) {
      const i = Math.floor(timeline.share(line.at) * counts.length);
      if (i in counts) {
        counts[i]++;
      }
    }
    byId("hits").parentElement.hidden = data.logs.length === 0 && !searching;
    byId("hits-name").replaceChildren(make("span", "wide-only", "log "), searching ? "matches" : "warnings");
    byId("hits").replaceChildren(...counts.flatMap((count, i) => {
      const hit = make("span", "hit");
      Object.assign(hit.style, {left: i / 2 + "%", width: "0.5%", opacity: 0.3 + 0.7 * count / Math.max(...counts)});
      return count > 0 ? [hit] : [];
    }));
  }

  function row(line) {
    const hasFile = line.file.endsWith(".log");
    const source = make(hasFile ? "a" : "span", "", named(line.node), hasFile ? " " + line.file.split("/").pop() : "");
    if (hasFile) {
      source.href = "./nodes/" + [line.node, ...line.file.split("/")].map(encodeURIComponent).join("/");
      source.style.color = `var(--${timeline.nodeColour(line.node)})`;
    }
    source.title = line.file && `${line.file}, line ${line.number}`;
    const [first, ...rest] = line.text.split("\n");
    const head = [first, make("i", "muted", line.omitted > 0 ? ` (+${whole(line.omitted)} similar)` : "")];
    return make("div", "entry mono" + (line.warns ? " warns" : line.file === "" ? " step" : ""),
      button("time", () => timeline.select(line.at, "logs"), line.at.toFixed(3)), source,
      rest.length === 0 ? make("span", "", ...head)
        : make("details", "", make("summary", "", ...head, make("span", "muted", " " + rest[0].slice(0, 160))), make("pre", "", rest.join("\n"))));
  }

  function logNotes() {
    const total = data.logs.reduce((sum, log) => sum + log.gaps.total, 0);
    const held = lines.filter(line => line.file.endsWith(".log")).length;
    const unread = data.logs.flatMap(log => log.gaps.unread.map(file => log.node + "/" + file));
    return [
      total === 0 && "This run has no logs of servers.",
      held < total && `The report holds ${whole(held)} of ${whole(total)} server lines; nodes/ has all.`,
      data.logs.some(log => log.gaps.wholeSeconds) && "Some logs give whole seconds: their lines can be up to 1 s later than shown.",
      unread.length > 0 && `Not read: ${unread.join(", ")}.`,
    ].filter(Boolean).join(" ");
  }

  function showLogs() {
    const middle = matching.findLastIndex(line => line.at < moment) + 1;
    let [from, to] = [middle, middle];
    const now = make("p", "now", `${clock(moment)}, the selected moment. `,
      make("span", "muted", matching.length === 0 ? "No line matches. " : "", logNotes()));
    const earlier = button("", () => {
      const below = evidence.scrollHeight - evidence.scrollTop;
      earlier.after(...matching.slice(Math.max(0, from - PAGE), from).map(row));
      earlier.hidden = (from -= PAGE) <= 0;
      evidence.scrollTop = evidence.scrollHeight - below;
    }, "Earlier lines");
    const later = button("", () => {
      later.before(...matching.slice(to, to + PAGE).map(row));
      later.hidden = (to += PAGE) >= matching.length;
    }, "Later lines");
    evidence.append(earlier, now, later);
    earlier.click();
    later.click();
    evidence.scrollTop = now.offsetTop - evidence.clientHeight * 0.6;
  }

  const answers = data.replicas.answers.map(([queue, offset, [node, f, message], nanos]) =>
    ({queue, offset, node, f, message, at: nanos / 1e9})).sort((a, b) => a.at - b.at);
  const table = (headings, rows) => make("table", "",
    make("thead", "", make("tr", "", ...headings.map(text => make("th", "", text)))), make("tbody", "", ...rows));

  // Tells what a node served at an offset when it was last read, and what else it has served there.
  function held(node, offset, here, end) {
    const served = here.filter(one => one.node === node && one.f !== "send");
    const restart = timeline.events("restart-brokers").findLast(event => event.at < end?.time / 1e9);
    const last = served.findLast(one => restart ? one.at > restart.at && ["drain", "review"].includes(one.f) : one.f === "drain");
    const complete = end?.type.toLowerCase() === "ok";
    const short = end?.error?.startsWith("ends short");
    const absent = complete && offset < end.value?.[0] ? `nothing (first offset ${end.value[0]})`
      : complete ? `nothing (next offset ${end.value?.[1]})`
      : short ? "nothing (its queue ends short)" : "not read";
    const others = new Map(served.filter(one => one.message !== last?.message).map(one => [one.message, one.at]));
    const differs = (last || complete || short) && here.some(one => ["send", "drain"].includes(one.f) && one.message !== last?.message);
    return make("td", differs ? "anomaly" : "", last?.message ?? absent,
      ...[...others].map(([message, at]) => make("div", "muted", `${message} at ${clock(at)}`)));
  }

  function showReplicas() {
    const ofAnomaly = life?.dataset.queue !== undefined;
    const place = ofAnomaly ? {queue: life.dataset.queue, offset: Number(life.dataset.offset)}
      : answers.findLast(one => one.f === "send" && one.at <= moment);
    const near = answers.filter(one => one.queue === place?.queue && Math.abs(one.offset - place.offset) <= 2);
    const ends = data.replicas.ends.filter(end => end.key === place?.queue);
    if (near.length + ends.length === 0) {
      evidence.append(make("p", "", "The history has no offset to compare for this moment."));
    } else {
      const nodes = distinct([...near, ...ends].map(one => one.node));
      const offsets = distinct([place.offset, ...near.map(one => one.offset)]).sort((a, b) => a - b);
      evidence.append(make("h3", "", `Offset ${place.offset} of ${place.queue}`, ofAnomaly ? "" : ", a sample of the sends before this moment"),
        table(["Offset", "Acknowledged", ...nodes.map(node => named(node) + " in the end")], offsets.map(offset => {
          const here = near.filter(one => one.offset === offset);
          const sends = here.filter(one => one.f === "send").map(one => `${one.message} by ${named(one.node)} at ${clock(one.at)}`);
          return make("tr", offset === place.offset ? "here" : "", make("th", "", String(offset)), make("td", "", sends.join("\n") || "–"),
            ...nodes.map(node => held(node, offset, here, ends.find(end => end.node === node))));
        })));
    }
    const sample = timeline.logEnds.findLast(one => one.at <= moment);
    if (sample) {
      evidence.append(make("h3", "", "Commit logs at " + clock(sample.at)),
        table(["Broker", "End in bytes", "Behind the longest of its group"], distinct(timeline.groups.keys()).map(node =>
          make("tr", "", make("th", "", named(node)), ...(node in sample.ends ? [whole(sample.ends[node]), bytes(sample.lag[node])] : ["not known", ""])
            .map(text => make("td", "", text))))));
    }
    evidence.scrollTop = (evidence.querySelector(".here")?.offsetTop ?? 0) + 70 - evidence.clientHeight;
  }

  // Groups the threads of a dump by stack: blocked threads first, then the deepest.
  function threadGroups(dump) {
    const groups = new Map();
    for (const thread of dump.split(/\n(?=")/).slice(1)) {
      const stack = thread.replace(/^.*/, "").replace(/<0x\w+>/g, "");
      groups.set(stack, [...groups.get(stack) ?? [], thread]);
    }
    const own = stack => stack.split("\n").filter(line => /^\s+at (?!java\.|jdk\.|sun\.|io\.netty)/.test(line));
    return [...groups].map(([stack, threads]) => ({threads, state: stack.match(/State: (\w+)/)?.[1] ?? "JVM", frames: own(stack)}))
      .sort((a, b) => (b.state === "BLOCKED") - (a.state === "BLOCKED") || b.frames.length - a.frames.length);
  }

  function showThreads() {
    const passes = filter();
    const folded = (text, ...title) => make("details", "mono", make("summary", "", ...title), make("pre", "", text));
    if (data.logs.every(log => log.console.dumps === "")) {
      evidence.append(make("p", "", "This run has no thread dump. Ordeal takes dumps of local processes when a cluster stalls or does not recover."));
    }
    for (const {node, console: {dumps, untimed}} of data.logs) {
      const times = timeline.events("dump-threads").filter(event => event.value.node === node);
      const nearest = dumps.split("\nFull thread dump").slice(1).map((text, i) => ({text, at: times[i]?.at}))
        .sort((a, b) => Math.abs(a.at - moment) - Math.abs(b.at - moment))[0];
      const groups = threadGroups(nearest?.text ?? "").filter(group => passes(node, group.threads.join()));
      if (groups.length > 0) {
        evidence.append(make("h3", "", `Threads of ${named(node)}`, nearest.at === undefined ? "" : " at " + clock(nearest.at),
          nearest.text.endsWith("(cut)") ? " (cut; console.log has all)" : ""),
          ...groups.map(({threads, state, frames}) => folded(threads.join("\n\n"),
            make("b", state === "BLOCKED" ? "anomaly" : "", `${threads.length} × ${state} `), threads[0].split('"')[1],
            make("span", "muted", frames[0]?.replace(/\s+at ([a-z0-9]+\.)*/, " in ") ?? ""))));
      }
      if (untimed !== "" && passes(node, untimed)) {
        evidence.append(folded(untimed.trim(), `Output of ${named(node)} without a time`));
      }
    }
  }

  function open(tab) {
    inspector.dataset.tab = tab;
    for (const one of all("#tabs [data-tab]")) {
      one.ariaPressed = one.dataset.tab === tab;
      one.hidden = one.dataset.tab === "story" && life === null;
    }
    byId("moment").textContent = moment === null ? "Inspect" : clock(moment);
    evidence.replaceChildren();
    evidence.scrollTop = 0;
    ({logs: showLogs, replicas: showReplicas, threads: showThreads})[tab]?.();
    if (started) {
      address.set({at: moment?.toFixed(3) ?? "", tab, story, filter: byId("filter").value, node: byId("node").value,
        level: byId("level").selectedIndex === 0 ? "" : byId("level").value});
    }
  }

  function setStory(target) {
    story = target?.slice(1) ?? "";
    life = target && document.querySelector(target + " .life").cloneNode(true);
    all("a.mark").forEach(mark => mark.classList.toggle("chosen", mark.hash === target));
    byId("story").replaceChildren(...life ? [life] : []);
    for (const step of all("li[data-at]", byId("story"))) {
      const at = step.dataset.at / 1e9;
      step.firstElementChild.replaceWith(button("time", () => timeline.select(at, "logs"), clock(at)));
    }
  }

  const narrow = () => matchMedia("(max-width:900px)").matches;
  const currentTab = () => ["", "story"].includes(inspector.dataset.tab) ? "logs" : inspector.dataset.tab;
  function choose(target, tab = narrow() ? "story" : currentTab()) {
    setStory(target);
    timeline.select(life.dataset.at / 1e9, tab);
  }

  byId("tracks").addEventListener("view", drawHits);
  byId("tracks").addEventListener("moment", ({detail: {at, tab}}) => {
    moment = at;
    if (tab === undefined) {
      setStory(null);
    }
    open(tab ?? currentTab());
  });
  for (const link of all("[data-story]")) {
    link.onclick = event => {
      event.preventDefault();
      choose(link.hash);
      if (!link.matches(".mark") || link.getBoundingClientRect().bottom > inspector.getBoundingClientRect().top) {
        byId("timeline").scrollIntoView();
        evidence.focus({preventScroll: true});
      }
    };
  }
  for (const one of all("#tabs [data-tab]")) {
    one.onclick = () => moment === null ? timeline.select(timeline.start, one.dataset.tab) : open(one.dataset.tab);
  }
  byId("enlarge").onclick = () => {
    byId("enlarge").ariaPressed = inspector.classList.toggle("large");
    open(inspector.dataset.tab);
  };
  byId("filters").oninput = () => {
    match();
    open(inspector.dataset.tab);
  };

  // The inspector sticks to the bottom of the window, and must not hide what the keyboard reaches.
  addEventListener("focusin", ({target}) => {
    if (target.closest?.("#tracks") && target !== byId("tracks") && !target.matches(":hover")) {
      target.scrollIntoView({block: "nearest"});
      scrollBy(0, Math.max(0, target.getBoundingClientRect().bottom + 8 - inspector.getBoundingClientRect().top));
    }
  });

  byId("filter").value = address.get("filter") ?? "";
  for (const name of ["node", "level"]) {
    byId(name).selectedIndex = Math.max(0, [...byId(name).options].findIndex(one => one.value === address.get(name)));
  }
  match();
  open("");
  const worst = document.querySelector("a.mark");
  const at = parseFloat(address.get("at"));
  if (Number.isFinite(at)) {
    const chosen = address.get("story") ?? "";
    setStory(/^anomaly-\d+$/.test(chosen) && byId(chosen) ? "#" + chosen : null);
    timeline.select(at, all("#tabs [data-tab]").find(one => one.dataset.tab === address.get("tab"))?.dataset.tab ?? "");
  } else if (worst && address.get("view") === null) {
    // On a small screen, an open inspector would cover the timeline.
    const room = innerHeight - worst.getBoundingClientRect().bottom;
    choose(worst.hash, narrow() || room < 250 ? "" : "logs");
  }
  started = true;
})();
