/// `systole report`: gathers what a bug report needs into one archive, without secrets.
@NullMarked
package io.systole.cli.report;

import org.jspecify.annotations.NullMarked;
