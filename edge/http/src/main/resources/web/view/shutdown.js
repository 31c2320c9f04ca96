import {html} from '../lib/lit-html/lit-html.js';
import {draw} from '../live/page.js';
import {command as commandLine} from '../model/commands.js';
import {command, panelHeader, smallAction} from './parts.js';

/** The time limit as it was typed. The server judges it. */
let within = '';

/** @return {!Object} the ways to stop the whole cluster; each button opens its plan */
export function shutdownPanel() {
    const type = (/** !Event */ event) => {
        within = /** @type {!HTMLInputElement} */ (event.target).value;
        draw();
    };
    return html`${panelHeader('Shut down')}
        <p class="lead">All VMs stop, dependants first, and then the storage. What ran starts again when all hosts have rebooted.</p>
        <section><label class="field">Time limit<input aria-label="Time limit" placeholder="none, or such as 10m" .value=${within} @input=${type}></label>
            <table class="acts"><tbody>${row('Stop everything')}${row('Power off the hosts, too', '--poweroff')}</tbody></table></section>`;
}

/**
 * @param {string} label
 * @param {...string} options
 * @return {!Object}
 */
function row(label, ...options) {
    const line = commandLine('shutdown', ...options, ...(within.trim() ? ['--within', within.trim()] : []));
    return html`<tr><td>${smallAction(label, line)}</td><td>${command(line)}</td></tr>`;
}
