// Text from the cluster is only ever appended as a text node. Nothing here parses HTML.
const PAGE_SIZE = 50;
const MAX_CASES = 3;
const MAX_MOVES = 8;
const POLL_MILLIS = 1000;
const PHASES = ['detect', 'stop', 'fence', 'start'];
const HEALTH = {
  NeedsPerson: ['need a person', 'bad'],
  NotReady: ['not ready', 'bad'],
  AtRisk: ['at risk', 'warning'],
  Ready: ['ready', 'good'],
  Idle: ['idle', 'neutral'],
};
const RESULTS = {
  NeedsPerson: [() => 'needs a person', 'bad solid'],
  StaysDown: [() => 'stays down', 'bad solid'],
  Unknown: [() => 'unknown', 'warning'],
  Moves: [outcome => `moves to ${outcome.to.join(' or ')}`, 'next'],
  RunsOn: [outcome => `stays on ${outcome.from}`, 'good'],
  NotRunning: [() => 'not running', 'neutral'],
};

const byId = id => document.getElementById(id);
const exported = JSON.parse(byId('export').textContent);
const view = {state: exported?.state, connected: true, health: null, page: 0, details: null};

/** Creates an element. Buttons carry a key, by which they get the focus back after an update. */
function element(tag, className, ...children) {
  const created = Object.assign(document.createElement(tag), {className});
  created.append(...children.flat().filter(child => child));
  return created;
}

function button(key, className, onclick, ...children) {
  const created = Object.assign(element('button', className, ...children), {onclick});
  created.dataset.key = key;
  return created;
}

function withAttribute(target, name, value) {
  target.setAttribute(name, value);
  return target;
}

function focus(key, within = document) {
  within.querySelector(`[data-key="${CSS.escape(key)}"]`)?.focus({preventScroll: true});
}

const fill = (id, ...children) => byId(id).replaceChildren(...children.flat().filter(child => child));
const keyOf = group => `${group.namespace}/${group.name}`;
const words = reason => (reason ?? '').replace(/(?<=[a-z])[A-Z]/g, ' $&').toLowerCase();
const time = text => new Date(text).toLocaleString([], {dateStyle: 'medium', timeStyle: 'medium'});
const message = text => text && element('p', '', text.split('`').map((part, i) => i % 2 ? element('code', '', part) : part));

function groupName(key, place) {
  const [namespace, name] = key.split('/');
  return button(`${place} ${key}`, 'name', () => open({group: key}), element('span', '', `${namespace}/`), name);
}

const stateOf = group => element('span', `state ${HEALTH[group.health][1]}`, group.state,
  group.health === 'NeedsPerson' && (group.running ? ', running' : ', down'), group.stale && ' (stale)');

/** Returns what an owner is to its group: a label, and the classes that colour it. */
function role(group, owner) {
  const active = owner.node === group.activeNode;
  if (owner.reason === 'Unproven') return ['no heartbeat yet', 'neutral'];
  if (owner.vote === 'Missing') return active ? ['claimed, lost', 'bad solid'] : ['lost', 'bad'];
  if (active && group.running) return ['active', 'good solid'];
  if (active) return [owner.reason === 'Claimed' ? 'claimed' : `claimed, ${words(owner.reason)}`, group.health === 'Idle' ? 'neutral' : 'warning'];
  if (owner.node === group.nextNode) return ['next', 'next'];
  if (owner.takeOver === 'Ready') return ['standby', 'neutral'];
  return [words(owner.reason), owner.reason === 'VotesOnly' ? 'neutral' : 'warning'];
}

function advice(step) {
  const text = element('code', '', step.command);
  const copy = button(`copy ${step.command}`, 'plain', async () => {
    getSelection().selectAllChildren(text);
    copy.textContent = await navigator.clipboard?.writeText(step.command).then(() => 'Copied', () => null) ?? 'Press Ctrl-C';
  }, 'Copy');
  return element('div', '', element('p', 'muted', `${step.text}:`), element('div', 'command', text, copy));
}

function renderHeader({context, namespace, cluster}) {
  fill('where', `${context} · ${namespace || 'all namespaces'}`);
  const stale = !view.connected || cluster.operator.stale;
  const freshness = exported ? `Snapshot of ${time(exported.time)}` : stale ? 'Out of date' : 'Live';
  if (byId('freshness').textContent !== freshness) fill('freshness', freshness);
  byId('freshness').className = stale ? 'warning' : exported ? 'neutral' : 'good';
  const lost = !view.connected && 'The command `kubectl quorate dashboard` has stopped, so this page is out of date. Run it again.';
  fill('warnings', [lost, cluster.operator.stale, cluster.operator.notice].map(message));
  const urgent = cluster.groups.filter(group => group.health === 'NeedsPerson').length;
  document.title = `${urgent ? `(${urgent}) ` : ''}Quorate · ${context}`;
}

function selectHealth(health) {
  Object.assign(view, {health: view.health === health ? null : health, page: 0});
  render();
}

function renderCounts(groups) {
  fill('counts', Object.entries(HEALTH).map(([health, [label, tone]]) => {
    const count = groups.filter(group => group.health === health).length;
    const tile = button(health, `count ${count ? tone : 'neutral'}`, () => selectHealth(health),
      element('b', '', count.toLocaleString()), count === 1 ? label.replace('need ', 'needs ') : label);
    return withAttribute(tile, 'aria-pressed', view.health === health);
  }));
}

function renderCases(groups) {
  const cases = groups.filter(group => group.health === 'NeedsPerson');
  byId('attention').hidden = cases.length === 0;
  fill('cases', cases.slice(0, MAX_CASES).map(group => element('article', 'card case',
    element('div', '', groupName(keyOf(group), 'case'), element('span', 'chip bad', group.ready.reason)),
    message(group.ready.message), group.advice.slice(0, 1).map(advice))),
  cases.length > MAX_CASES && element('p', 'muted', `${cases.length - MAX_CASES} more are listed below.`));
}

function matches(group) {
  const text = [keyOf(group), group.state, group.ready.reason, group.failover.reason, ...group.owners.map(owner => owner.node)].join(' ').toLowerCase();
  return (!view.health || group.health === view.health) && byId('filter').value.toLowerCase().split(' ').every(word => text.includes(word));
}

/** A column for each node is readable only while all of them fit. */
function fitsMatrix(nodes) {
  const width = nodes.reduce((sum, node) => sum + Math.max(82, 7.5 * node.length + 30), 430);
  return width <= byId('groups').clientWidth;
}

function nodeHeader(node, groups) {
  const lost = groups.some(group => group.owners.some(owner => owner.node === node && role(group, owner)[1].startsWith('bad')));
  const chip = button(`node ${node}`, `chip ${lost ? 'bad' : 'neutral'}`, () => open({node}), node);
  return withAttribute(element('th', 'node', withAttribute(chip, 'title', `What if ${node} is lost?`)), 'scope', 'col');
}

function matrixCell(group, node) {
  const owner = group.owners.find(candidate => candidate.node === node);
  if (!owner) return element('td', 'node');
  const [label, tone] = role(group, owner);
  return element('td', 'node', withAttribute(element('span', `chip ${tone}`, label), 'title', owner.message ?? ''));
}

function ownersCell(group) {
  return element('td', 'owners', group.owners.map(owner => {
    const [label, tone] = role(group, owner);
    return button(`${keyOf(group)} ${owner.node}`, `chip ${tone}`, () => open({node: owner.node}), owner.node, element('span', '', label));
  }));
}

function failoverCell(group) {
  if (group.health === 'NeedsPerson') return element('td', 'muted', element('span', 'chip bad', words(group.ready.reason)));
  if (group.failover.status === 'True') return element('td', 'muted', 'ready');
  return element('td', 'muted', group.health === 'AtRisk' ? element('span', 'chip warning', words(group.failover.reason)) : '–');
}

function renderGroups(groups) {
  const pages = Math.max(1, Math.ceil(groups.length / PAGE_SIZE));
  view.page = Math.min(view.page, pages - 1);
  const first = view.page * PAGE_SIZE;
  const shown = groups.slice(first, first + PAGE_SIZE);
  const nodes = [...new Set(shown.flatMap(group => group.owners.map(owner => owner.node)))].sort(new Intl.Collator([], {numeric: true}).compare);
  const matrix = fitsMatrix(nodes) && innerWidth > 760;
  const head = element('tr', '', ['Group', 'State', 'Votes', 'Failover'].map(title => element('th', '', title)),
    matrix ? nodes.map(node => nodeHeader(node, shown)) : element('th', '', 'Owners'));
  const rows = shown.map(group => element('tr', '',
    withAttribute(element('th', '', groupName(keyOf(group), 'row')), 'scope', 'row'), element('td', '', stateOf(group)),
    element('td', 'muted', group.votes), failoverCell(group), matrix ? nodes.map(node => matrixCell(group, node)) : ownersCell(group)));
  const nothing = view.state.cluster.groups.length ? 'No group matches the filter.'
    : view.state.namespace ? 'This namespace has no groups. Add -A to the command to see all namespaces.' : 'There are no groups yet.';
  fill('groups', rows.length ? element('table', matrix ? 'matrix' : '', element('thead', '', head), element('tbody', '', rows)) : element('p', 'empty', nothing));
  const turn = (label, page) => withAttribute(button(label, 'plain', () => {
    view.page = Math.max(0, page);
    render();
  }, label), 'aria-disabled', page < 0 || page >= pages);
  fill('pages', pages > 1 && [`${first + 1}–${first + shown.length} of ${groups.length}`, turn('Previous', view.page - 1), turn('Next', view.page + 1)]);
}

/** Draws moves on one time scale. Each is an entry of a history, with the key of its group if several groups are shown. */
function timeline(moves) {
  const longest = Math.max(1, ...moves.map(move => parseInt(move.duration?.total ?? 0)));
  return moves.map(move => {
    const phases = PHASES.filter(phase => move.duration?.[phase]).map(phase => {
      const bar = withAttribute(element('span', `phase ${phase}`, move.duration[phase]), 'title', `${phase}: ${move.duration[phase]}`);
      bar.style.width = `${88 * parseInt(move.duration[phase]) / longest}%`;
      return withAttribute(withAttribute(bar, 'role', 'img'), 'aria-label', bar.title);
    });
    const route = move.from && move.from !== move.to ? `${move.from} → ${move.to}` : `on ${move.to}`;
    const facts = [time(move.time), words(move.reason), move.evidence && `proof: ${move.evidence}`].filter(fact => fact);
    return element('div', 'move',
      element('div', '', element('p', '', move.group && [groupName(move.group, `move ${move.epoch}`), ' '], `${move.action} ${route}`), element('p', 'muted', facts.join(' · '))),
      element('div', 'track', phases, element('b', '', move.duration?.total)));
  });
}

const legend = () => PHASES.map(phase => element('span', `state ${phase}`, phase));

function renderMoves(groups) {
  const moves = groups.flatMap(group => group.history.filter(move => move.from && move.from !== move.to).map(move => ({...move, group: keyOf(group)})))
    .sort((a, b) => Date.parse(b.time) - Date.parse(a.time)).slice(0, MAX_MOVES);
  fill('legend', moves.length > 0 && legend());
  fill('moves', moves.length ? timeline(moves) : element('p', 'empty', 'No group has moved yet.'));
}

const item = (title, label, tone, text) => element('div', 'item', element('div', '', title, element('span', `chip ${tone}`, label)), message(text));
const section = (title, children) => children.length > 0 && [element('h3', '', title), ...children];

function groupDetails(group) {
  if (!group) return [message('This group no longer exists.')];
  return [
    element('p', '', stateOf(group), element('span', 'muted', ` · ${group.votes || 'no'} votes · epoch ${group.epoch}`)),
    message(group.ready.message), message(group.failover.message),
    section('What would help', group.advice.map(advice)),
    section('Owners', group.owners.map(owner =>
      item(button(`owner ${owner.node}`, 'name', () => open({node: owner.node}), owner.node), ...role(group, owner), owner.message))),
    section('Resources', group.resources.map(resource =>
      item(element('span', '', resource.pod || resource.name), words(resource.state), resource.state === 'Ready' ? 'good' : 'warning', resource.message))),
    section('Held pods', group.heldPods.map(held => item(element('span', '', held.pod), 'held', 'warning', held.message))),
    section('History', group.history.length ? [element('div', 'legend', legend()), ...timeline(group.history)] : []),
  ].flat();
}

function lossDetails(loss) {
  if (!loss) return [message('Reading the cluster…')];
  if (loss.error) return [message(loss.error)];
  const {groups, safe, name} = loss.scenario;
  return [
    element('p', `state ${safe ? 'good' : 'bad'}`, safe ? 'Every group survives.' : 'Not every group is certain to survive.'),
    ...groups.map(outcome => {
      const [label, tone] = RESULTS[outcome.result];
      return item(groupName(outcome.group, 'outcome'), label(outcome), tone, outcome.why);
    }),
    advice({text: 'To check this in a pipeline', command: `kubectl quorate simulate --lose ${name}`}),
  ];
}

function renderDetails({group, node, loss}) {
  fill('details-title', group ?? `If ${node} is lost`);
  fill('details-body', group ? groupDetails(view.state.cluster.groups.find(candidate => keyOf(candidate) === group)) : lossDetails(loss));
}

async function open(details) {
  view.details = details;
  renderDetails(details);
  if (!byId('details').open) {
    view.opener = document.activeElement?.dataset.key;
    byId('details').showModal();
  }
  byId('close').focus();
  if (details.node) {
    details.loss = exported ? exported.losses[details.node]
      : await fetch(`loss/${encodeURIComponent(details.node)}`).then(response => response.json()).catch(() => ({error: 'The command has stopped. Run it again.'}));
    if (view.details === details) renderDetails(details);
  }
}

function render() {
  if (!view.state) return;
  const focused = document.activeElement?.dataset?.key;
  const groups = view.state.cluster.groups;
  const selected = groups.filter(matches);
  renderHeader(view.state);
  renderCounts(groups);
  renderCases(groups);
  renderGroups(selected);
  renderMoves(selected);
  if (view.details?.group) renderDetails(view.details);
  if (focused) focus(focused, view.details ? byId('details') : document);
}

async function poll(version) {
  const wasConnected = view.connected;
  let changed = false;
  try {
    const response = await fetch('state', {headers: version ? {'If-None-Match': version} : {}, cache: 'no-store', signal: AbortSignal.timeout(10_000)});
    changed = response.status !== 304;
    if (changed) view.state = await response.json();
    version = response.headers.get('ETag');
    view.connected = true;
  } catch {
    view.connected = false;
    changed = false;
  }
  setTimeout(() => poll(version), POLL_MILLIS);
  if (changed || view.connected !== wasConnected) render();
}

byId('filter').oninput = () => {
  view.page = 0;
  render();
};
byId('close').onclick = () => byId('details').close();
byId('details').onclick = event => event.offsetX < 0 && event.target === byId('details') && byId('details').close();
byId('details').onclose = () => {
  view.details = null;
  if (view.opener) focus(view.opener);
};
addEventListener('keydown', event => {
  if (event.key === '/' && !view.details && document.activeElement !== byId('filter')) {
    event.preventDefault();
    byId('filter').focus();
  }
});
addEventListener('resize', render);
if (exported) render(); else poll();
