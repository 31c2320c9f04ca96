/** Numbers, times and lists, as people say them. */

/**
 * @param {number} count
 * @param {string} one
 * @param {string=} more
 * @return {string} `1 VM`, `8 VMs`, never broken into two lines
 */
export function many(count, one, more = one + 's') {
    return `${count}\u00a0${count === 1 ? one : more}`;
}

/**
 * @param {!Array<string>} names
 * @param {number=} most how many to name
 * @param {string=} word
 * @return {string} `db, mail and wiki`
 */
export function list(names, most = 6, word = 'and') {
    if (names.length > most + 1)
        return `${names.slice(0, most).join(', ')} and ${names.length - most} more`;
    if (names.length < 2) return names.join('');
    return `${names.slice(0, -1).join(', ')} ${word} ${names[names.length - 1]}`;
}

/**
 * @param {number} seconds
 * @return {string} `0:42`, `1:03:20`
 */
export function clock(seconds) {
    const whole = Math.max(0, Math.ceil(seconds));
    const two = (/** number */ part) => String(part).padStart(2, '0');
    const minutes = Math.floor(whole / 60);
    return minutes < 60
        ? `${minutes}:${two(whole % 60)}`
        : `${Math.floor(minutes / 60)}:${two(minutes % 60)}:${two(whole % 60)}`;
}

/**
 * @param {number} seconds
 * @return {string} `42 s`, `2 min 30 s`, `3 hours`, `12 days`
 */
export function span(seconds) {
    const whole = Math.max(0, Math.round(seconds));
    if (whole < 90) return `${whole} s`;
    if (whole < 600) {
        const tens = Math.round((whole % 60) / 10) * 10;
        const minutes = Math.floor(whole / 60) + (tens === 60 ? 1 : 0);
        return `${minutes} min${tens % 60 ? ` ${tens} s` : ''}`;
    }
    if (whole < 5400) return `${Math.round(whole / 60)} min`;
    if (whole < 48 * 3600) return many(Math.round(whole / 3600), 'hour');
    return many(Math.round(whole / 86400), 'day');
}

/**
 * @param {!Array<number>} seconds not empty
 * @return {string} `34 to 74 seconds`
 */
export function range(seconds) {
    const least = Math.round(Math.min(...seconds));
    const most = Math.round(Math.max(...seconds));
    if (most >= 120) return least === most ? span(most) : `${span(least)} to ${span(most)}`;
    return least === most ? many(most, 'second') : `${least} to ${most} seconds`;
}

/**
 * @param {number} megabytes
 * @return {string} `16 GB`
 */
export function memory(megabytes) {
    return megabytes < 1024 ? `${megabytes} MB` : `${gigabytes(megabytes)} GB`;
}

/**
 * @param {number} megabytes
 * @return {string} `1.5`
 */
export function gigabytes(megabytes) {
    const value = megabytes / 1024;
    return String(value < 10 ? Math.round(value * 10) / 10 : Math.round(value));
}

/**
 * @param {number} bytes a second
 * @return {string} `0.55 GB/s`
 */
export function rate(bytes) {
    return bytes < 1e8 ? `${Math.round(bytes / 1e6)} MB/s` : `${(bytes / 1e9).toFixed(2)} GB/s`;
}

const DAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/**
 * @param {number} time in milliseconds
 * @param {number} now
 * @return {string} `08:47` today, `Wed 23:41` in the last days, else `Tue 1 Dec, 14:03`
 */
export function when(time, now) {
    const date = new Date(time);
    const minute = exactly(time).slice(0, 5);
    if (date.toDateString() === new Date(now).toDateString()) return minute;
    return now - time < 5 * 86400e3 ? `${DAYS[date.getDay()]} ${minute}` : `${day(date)}, ${minute}`;
}

/**
 * @param {!Date} date
 * @return {string} `Tue 1 Dec`
 */
export function day(date) {
    return `${DAYS[date.getDay()]} ${date.getDate()} ${MONTHS[date.getMonth()]}`;
}

/**
 * @param {number} time in milliseconds
 * @return {string} `08:47:12`
 */
export function exactly(time) {
    return new Date(time).toTimeString().slice(0, 8);
}

/**
 * @param {string} text
 * @return {string} with a capital letter and a full stop; names such as `xen1` keep their first letter
 */
export function sentence(text) {
    const first = text.split(/[\s,]/, 1)[0];
    const isWord = /^[a-z]+$/.test(first) && WORDS.has(first);
    const begun = isWord ? text[0].toUpperCase() + text.slice(1) : text;
    return /[.!?:`]$|: systole [^.]*$/.test(begun) ? begun : begun + '.';
}

/** First words of the server's reasons that are not names. */
const WORDS = new Set(
    ('a after all an another each every if it its no none nothing only some stickiness that the there ' +
        'these they this until when while you your')
        .split(' '));

/**
 * @param {string} text a fix, with the same command for several tools
 * @return {string}
 */
export function withFirstCommand(text) {
    return text.replace(/(, or `[^`]*`)+\.?/g, '').replace(/`\.$/, '`');
}

/**
 * @param {string} text with times in ISO 8601
 * @param {number} now
 * @return {string}
 */
export function withLocalTimes(text, now) {
    return text.replace(/\d{4}-\d\d-\d\dT[\d:.]{8,}Z/g, (time) => when(Date.parse(time), now));
}
