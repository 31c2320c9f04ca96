import * as api from '../model/api.js';
import {page} from './page.js';

/** The server has refused something, and says why. */
export class Refusal extends Error {
    /** @param {!api.Problem} problem */
    constructor(problem) {
        super(problem.detail);
        /** @const */
        this.problem = problem;
    }
}

/**
 * @param {string} method
 * @param {string} path below `/v1/`
 * @param {*=} body
 * @param {!Object<string, string>=} headers
 * @return {!Promise<?>} the answer's JSON, or null where there is none
 */
export async function call(method, path, body, headers) {
    return (await callWithTag(method, path, body, headers)).value;
}

/**
 * @param {string} method
 * @param {string} path
 * @param {*=} body
 * @param {!Object<string, string>=} headers
 * @return {!Promise<{value: ?, tag: string}>} the answer with its ETag, which may be empty
 */
export async function callWithTag(method, path, body, headers = {}) {
    const init = {method, headers: {'Accept': 'application/json', ...headers}};
    if (body !== undefined) {
        init.headers['Content-Type'] = 'application/json';
        init.body = JSON.stringify(body);
    }
    let response;
    try {
        response = await fetch(`v1/${path}`, init);
    } catch (unreachable) {
        throw new Refusal({title: 'No answer', status: 0, detail: 'The server does not answer.'});
    }
    const text = await response.text();
    if (response.ok) return {value: text ? JSON.parse(text) : null, tag: response.headers.get('ETag') ?? ''};
    if (response.status === 401) page.link = 'signed-out';
    throw new Refusal(problem(response, text));
}

/**
 * @param {!Response} response
 * @param {string} text
 * @return {!api.Problem}
 */
function problem(response, text) {
    const {status, statusText} = response;
    try {
        const {type, title, detail, remedy} = JSON.parse(text);
        return {type, title: title ?? statusText, status, detail: detail ?? title ?? statusText, remedy};
    } catch (plain) {
        return {title: statusText, status, detail: `The server answered ${status} ${statusText}.`};
    }
}
