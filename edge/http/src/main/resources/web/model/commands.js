/** The command that does the same as a button. Other commands come from the server, with their plan. */

/**
 * @param {string} text
 * @return {string} as a word of a shell command
 */
export function quoted(text) {
    return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

/**
 * @param {...string} words
 * @return {string}
 */
export function command(...words) {
    return ['systole', ...words.map(quoted)].join(' ');
}

/**
 * @param {string} line
 * @return {!Array<string>} as a shell splits it
 */
export function words(line) {
    return (line.match(/(?:'[^']*'|\\.|[^\s'\\])+/g) ?? []).map((word) => word.replace(/'([^']*)'|\\(.)/g, '$1$2'));
}

/** A command stands between backquotes. One of ours may also end a sentence, after a colon. */
const IN_TEXT = /`([^`]*)`|(?<=: )(systole .*?)(?=\.?$|\. | \(|; )/m;

/**
 * @param {string} text from the server
 * @return {!Array<string>} text and commands in turn, beginning with text
 */
export function splitAtCommands(text) {
    return text.split(IN_TEXT).filter((part) => part !== undefined);
}
