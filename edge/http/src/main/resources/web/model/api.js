/**
 * What the server says, as in /v1/openapi.json. Times are ISO 8601, durations seconds, memory MB.
 */

/** @typedef {{resource: string, reason: string, remedies: !Array<string>, kind: string, retry: (string|undefined)}} */
export let Remaining;

/**
 * @typedef {{
 *   since: (string|undefined),
 *   reason: (string|undefined),
 *   ran: !Array<string>,
 *   remaining: !Array<string>,
 *   blockers: !Array<!Remaining>,
 *   nextTry: (string|undefined)
 * }}
 */
export let Drain;

/**
 * @typedef {{
 *   name: string,
 *   state: string,
 *   safeToPowerOff: boolean,
 *   mayShutDown: boolean,
 *   quorumNote: (string|undefined),
 *   memory: (number|undefined),
 *   drain: (!Drain|undefined)
 * }}
 */
export let Host;

/**
 * The live migration that is under way. `rate` is in bytes a second, `left` in seconds. After the first pass over the memory
 * it has a `round`, and perhaps a `throttle` in percent. It times out `limit` seconds
 * after `began`.
 *
 * @typedef {{
 *   from: string,
 *   to: string,
 *   began: string,
 *   share: (number|undefined),
 *   rate: (number|undefined),
 *   left: (number|undefined),
 *   limit: (number|undefined),
 *   round: (number|undefined),
 *   throttle: (number|undefined)
 * }}
 */
export let Migration;

/** @typedef {{kind: string, host: string, until: (string|undefined)}} */
export let Wish;

/**
 * `home` is the drained host it goes back to.
 *
 * @typedef {{
 *   id: string,
 *   kind: string,
 *   state: string,
 *   host: (string|undefined),
 *   hosts: !Array<string>,
 *   home: (string|undefined),
 *   memory: (number|undefined),
 *   since: (string|undefined),
 *   group: (string|undefined),
 *   migration: (!Migration|undefined),
 *   wishes: !Array<!Wish>,
 *   note: (string|undefined),
 *   twiceOn: (!Array<string>|undefined),
 *   waitsFor: (string|undefined),
 *   managed: (boolean|undefined),
 *   check: (string|undefined)
 * }}
 */
export let Resource;

/**
 * @typedef {{
 *   level: string,
 *   urgency: (string|undefined),
 *   reason: string,
 *   remedy: (string|undefined),
 *   command: (string|undefined),
 *   mayLose: !Array<string>,
 *   unknown: (!Array<string>|undefined),
 *   accepted: (!Array<string>|undefined)
 * }}
 */
export let Protection;

/** @typedef {{vm: string, state: string, since: (string|undefined), note: (string|undefined), regular: boolean, restarts: boolean}} */
export let ServiceStatus;

/** @typedef {{resource: string, from: string, until: (string|undefined)}} */
export let ServiceOutage;

/**
 * @typedef {{
 *   index: string,
 *   at: string,
 *   cluster: string,
 *   dc: (string|undefined),
 *   quorum: boolean,
 *   settled: boolean,
 *   policy: string,
 *   protection: !Protection,
 *   hosts: !Array<!Host>,
 *   resources: !Array<!Resource>,
 *   loads: (!Array<!HostLoad>|undefined),
 *   services: (!Array<!ServiceStatus>|undefined),
 *   failures: (!Array<!TaskFailure>|undefined)
 * }}
 */
export let State;

/** @typedef {{host: (string|undefined), task: string, problem: string, advice: string}} */
export let TaskFailure;

/**
 * Measured, in percent of the host's capacity.
 *
 * @typedef {{host: string, cpu: number, memory: number}}
 */
export let HostLoad;

/** @typedef {{host: string, vms: !Array<{resource: string, demand: {cores: number}}>}} */
export let LoadReport;

/** @typedef {{severity: string, what: string, why: string, command: (string|undefined), accepted: (string|undefined), accept: (string|undefined)}} */
export let Finding;

/** @typedef {{number: string, at: string, by: (string|undefined), edits: !Array<string>}} */
export let ConfigurationChange;

/** @typedef {{host: string, cpuBefore: number, cpuAfter: number, memoryBefore: number, memoryAfter: number}} */
export let LoadChange;

/** @typedef {{resource: string, companions: !Array<string>, from: !LoadChange, to: !LoadChange}} */
export let BalanceMove;

/** @typedef {{moves: !Array<!BalanceMove>, notes: !Array<string>}} */
export let BalancePlan;

/**
 * @typedef {{
 *   vm: string,
 *   from: (string|undefined),
 *   to: (string|undefined),
 *   how: string,
 *   starts: number,
 *   takes: number,
 *   fails: boolean,
 *   reason: !Array<string>
 * }}
 */
export let Step;

/**
 * @typedef {{
 *   vm: string,
 *   from: (string|undefined),
 *   to: (string|undefined),
 *   seconds: number,
 *   reason: string,
 *   remedies: !Array<string>
 * }}
 */
export let Outage;

/** @typedef {{vm: string, host: string, reason: string, remedies: !Array<string>, kind: string}} */
export let Blocker;

/**
 * @typedef {{
 *   verdict: string,
 *   summary: string,
 *   takes: number,
 *   steps: !Array<!Step>,
 *   outages: !Array<!Outage>,
 *   blockers: !Array<!Blocker>,
 *   refusals: !Array<string>,
 *   cancelled: !Array<string>,
 *   pinned: !Array<string>,
 *   notes: !Array<string>,
 *   changes: (!Array<string>|undefined),
 *   command: (string|undefined),
 *   after: !State
 * }}
 */
export let Plan;

/**
 * Something that happened to a resource, or failed to.
 *
 * @typedef {{
 *   resource: string,
 *   how: string,
 *   from: (string|undefined),
 *   to: (string|undefined),
 *   began: string,
 *   took: (number|undefined),
 *   failure: (string|undefined),
 *   decision: (string|undefined),
 *   because: (!Array<string>|undefined)
 * }}
 */
export let Move;

/**
 * A time of which no history was kept.
 *
 * @typedef {{from: string, until: string}}
 */
export let Gap;

/**
 * `cause` is `stopped`, `crashed`, `lost` with its host, or `unknown`. `until` is missing while it lasts.
 *
 * @typedef {{resource: string, cause: string, host: string, from: string, until: (string|undefined), startedOn: (string|undefined)}}
 */
export let Downtime;

/** @typedef {{host: string, from: string, emptied: (string|undefined), until: (string|undefined)}} */
export let PastDrain;

/**
 * @typedef {{
 *   from: string,
 *   until: string,
 *   start: !Object<string, string>,
 *   moves: !Array<!Move>,
 *   gaps: !Array<!Gap>,
 *   downtimes: !Array<!Downtime>,
 *   serviceOutages: (!Array<!ServiceOutage>|undefined),
 *   drains: !Array<!PastDrain>
 * }}
 */
export let Moves;

/**
 * @typedef {{
 *   number: string,
 *   at: string,
 *   summary: (string|undefined),
 *   moves: !Array<!Move>,
 *   configuration: (!Array<string>|undefined)
 * }}
 */
export let Decision;

/** @typedef {{at: string, host: string, what: string, resources: !Array<string>}} */
export let HostEvent;

/** @typedef {{at: string, resource: string, host: string, failure: string}} */
export let FalseAlarm;

/** @typedef {{at: string, resource: string, host: string, hasRun: boolean, output: string}} */
export let FailedCheck;

/**
 * @typedef {{
 *   id: string,
 *   first: string,
 *   then: string,
 *   kind: string,
 *   symmetrical: boolean,
 *   firstAction: string,
 *   thenAction: string
 * }}
 */
export let Ordering;

/** @typedef {{id: string, resource: string, with: string, score: string}} */
export let Colocation;

/** @typedef {{orderings: !Array<!Ordering>, colocations: !Array<!Colocation>}} */
export let Dependencies;

/** @typedef {{name: string, chosen: boolean, possible: boolean, score: string, reasons: !Array<string>}} */
export let Choice;

/**
 * @typedef {{
 *   thing: string,
 *   answer: string,
 *   because: !Array<string>,
 *   advice: !Array<string>,
 *   hosts: !Array<!Choice>
 * }}
 */
export let Why;

/**
 * `by` is missing if somebody has only confirmed that the host is off.
 *
 * @typedef {{host: string, action: string, by: (string|undefined), at: string, worked: boolean}}
 */
export let Fencing;

/**
 * `proof` is the last fencing that worked.
 *
 * @typedef {{
 *   host: string,
 *   devices: !Array<string>,
 *   last: (!Fencing|undefined),
 *   proof: (!Fencing|undefined)
 * }}
 */
export let HostFencing;

/** @typedef {{id: string, hosts: !Array<string>}} */
export let FenceDevice;

/**
 * @typedef {{
 *   enabled: boolean,
 *   devices: !Array<!FenceDevice>,
 *   hosts: !Array<!HostFencing>,
 *   history: !Array<!Fencing>,
 *   historyUnknown: (string|undefined)
 * }}
 */
export let Fencings;

/**
 * @typedef {{
 *   state: string,
 *   hosts: !Array<{name: string, state: string, remarks: !Array<string>, rebootBegan: (string|undefined)}>,
 *   reboots: boolean,
 *   interrupted: boolean,
 *   next: (string|undefined),
 *   resume: string
 * }}
 */
export let Maintenance;

/**
 * `host` is the one that serves the page.
 *
 * @typedef {{user: string, mayChange: boolean, reason: (string|undefined), host: (string|undefined), version: string}}
 */
export let Session;

/**
 * RFC 9457.
 *
 * @typedef {{type: (string|undefined), title: string, status: number, detail: string, remedy: (string|undefined)}}
 */
export let Problem;
