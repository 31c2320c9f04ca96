import {actionOf, confirmation} from '/model/actions.js';
import {splitAtCommands} from '/model/commands.js';
import {NINE} from './examples.js';
import {promise, same} from './promise.js';

const requests = (line, accepts = false) => actionOf(line).requests({plan: null, accepts, now: NINE});

promise('a pin ends at a time with seconds', () => {
    const [{method, path, body}] = requests('systole pin db kvm1 --until 1d');
    same(['PUT', 'wishes/db?acceptOutages=false'], [method, path]);
    same(new Date(NINE + 86400e3).toISOString().replace('.000', ''), body.until);
});

promise('what the API can’t carry out has no button', () => {
    for (const line of ['pcs resource clear db', 'systole fence test kvm1', 'systole migrate db HOST', 'systole stop db --force'])
        same(null, actionOf(line));
});

promise('a name stays one part of the path', () => {
    same('resources/a%2F..%20b/stop?acceptOutages=true', requests("systole stop 'a/.. b'", true)[0].path);
});

promise('a confirmation names its outages', () => {
    same('Stop db, and interrupt wiki', confirmation('Stop db', {outages: [{vm: 'db'}, {vm: 'wiki'}]}));
});

promise('a command at the end of a sentence is found', () => {
    same(['To start db: ', 'systole start db', '.'], splitAtCommands('To start db: systole start db.'));
});
