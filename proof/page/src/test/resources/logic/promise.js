/** What was tested, for `LogicIT`. */
export const results = [];

/**
 * @param {string} name what holds
 * @param {function()} test throws if it does not
 */
export function promise(name, test) {
    try {
        test();
        results.push({name, failure: ''});
    } catch (error) {
        results.push({name, failure: String(error.stack)});
    }
}

/**
 * @param {*} expected
 * @param {*} actual compared as JSON
 */
export function same(expected, actual) {
    const [a, b] = [expected, actual].map((value) => JSON.stringify(value, null, 1));
    if (a !== b) throw new Error(`expected ${a}\nbut it is ${b}`);
}
