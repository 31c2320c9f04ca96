/// What has happened, derived from earlier CIBs.
@NullMarked
package io.systole.control.past;

import org.jspecify.annotations.NullMarked;
