import {html, nothing} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {page} from '../live/page.js';
import * as api from '../model/api.js';
import {command as commandLine} from '../model/commands.js';
import {many} from '../model/words.js';
import {command, prose, suggestion} from './parts.js';

/** It simulates the drain and the loss of each host, so it is asked at most so often, in milliseconds. */
const PACE = 10e3;

const LABELS = {danger: 'Danger', warning: 'Warning', advice: 'Suggestion'};

/** @return {!Object} the risks of the cluster with their fixes, the worst first */
export function doctor() {
    const {value, problem} = ask('doctor', undefined, PACE);
    const findings = /** @type {?Array<!api.Finding>} */ (value?.findings ?? null);
    return html`<header class="head"><h1>${findings ? count(findings) : problem ? 'Not examined' : 'Examining the cluster'}</h1>
            <p>${page.session ? `This is Systole ${page.session.version}.` : ''}</p>${command(commandLine('doctor'))}</header>
        ${problem ? html`<p class="warn">${problem.detail}</p>` : nothing}
        <ol class="findings">${(findings ?? []).map(finding)}</ol>`;
}

/**
 * @param {!Array<!api.Finding>} findings
 * @return {string}
 */
function count(findings) {
    const accepted = findings.filter((it) => it.accepted).length;
    const problems = findings.filter((it) => it.severity !== 'advice').length;
    const hints = findings.length - problems - accepted;
    return `${problems ? many(problems, 'problem') : 'No problems'} found${hints ? `, and ${many(hints, 'suggestion')}` : ''}${
        accepted ? `. ${many(accepted, 'risk')} accepted` : ''}`;
}

/**
 * @param {!api.Finding} found
 * @return {!Object}
 */
function finding({severity, what, why, command: fix, accepted, accept}) {
    return html`<li class=${severity}><span class="label">${accepted ? 'Accepted' : LABELS[severity]}</span>
        <div><h2>${what}</h2><p>${prose(why)}</p>${fix ? html`<div class="actions">${suggestion(fix)}</div>` : nothing}
            ${accepted ? html`<p>Accepted because: ${accepted}</p>` : nothing}
            ${accept && severity !== 'advice' ? html`<p>If intended: <code>${accept} --reason TEXT</code></p>` : nothing}</div></li>`;
}
