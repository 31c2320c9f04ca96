/// `systole report`: collects versions, CIBs and logs into one archive for a bug report, with secrets masked.
@NullMarked
package io.systole.cli.report;

import org.jspecify.annotations.NullMarked;
