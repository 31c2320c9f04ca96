/**
 * Defines `controls()`: what can be pressed now, by kind. A kind is the element and its label, without names and numbers. Links are of
 * one kind if they lead to the same kind of address.
 *
 * Defines `isCurrent()`: whether the server's state and plans are based on the present configuration.
 */
async () => {
    const {page} = await import('/live/page.js');
    const {callWithTag} = await import('/live/server.js');
    const names = (ids) => new RegExp(`(?<![\\w-])(${[...ids].join('|')})(?![\\w-])`, 'g');
    const general = (text) => text.replace(/\s+/g, ' ').trim().replace(/(?<=^Without):.*|, and interrupt.*|\/$/, '')
        .replace(names(page.cluster.hosts.keys()), 'HOST').replace(names(page.cluster.resources.keys()), 'VM').replace(/\d+(\.\d+)*/g, 'N');
    const kind = (control) => {
        if (control.matches('a')) return `link ${control.getAttribute('href').split('/').slice(0, 2).join('/')}`;
        if (control.matches('.command')) return 'copy';
        if (control.matches('.suggested')) return 'suggestion';
        if (control.matches('.order input')) return 'input HOST';
        return `${control.localName} ${general(control.getAttribute('aria-label') ?? (control.labels?.[0] ?? control).textContent)}`;
    };
    globalThis.page = page;
    /** @type {function(): !Promise<boolean>} */
    globalThis.isCurrent = async () => (await fetch('/v1/configuration')).headers.get('ETag') === (await callWithTag('POST', 'plan', {})).tag;
    globalThis.controls = () => Object.fromEntries([...document.querySelectorAll('#page :is(a, button, select, input, summary)')]
        .filter((control) => control.checkVisibility() && !control.disabled).reverse().map((control) => [kind(control), control]));
}
