import {html, nothing} from '../lib/lit-html/lit-html.js';
import {signIn} from '../live/actions.js';
import {page} from '../live/page.js';
import {LOGO} from './icons.js';

/** @return {!Object} */
export function signInPage() {
    return html`<main class="sign-in" id="main" tabindex="-1">${LOGO}<h1>Systole</h1>
        <p>Sign in with your account on ${location.hostname}. It must be in the group haclient.</p>
        <form @submit=${submit}>${page.problem ? html`<p class="refusal" role="alert">${page.problem.detail} ${page.problem.remedy}</p>` : nothing}
            <label>Name<input name="user" autocomplete="username" autocapitalize="none" spellcheck="false" required autofocus></label>
            <label>Password<input name="password" type="password" autocomplete="current-password" required></label>
            <button class="button main" type="submit">Sign in</button></form></main>`;
}

/** @param {!Event} event */
function submit(event) {
    event.preventDefault();
    const form = /** @type {!HTMLFormElement} */ (event.target);
    const value = (/** string */ name) =>
        /** @type {!HTMLInputElement} */ (form.elements.namedItem(name)).value;
    signIn(value('user'), value('password'));
}
