/// What `systoled` does about live migrations on its own host, and how other programs learn of it.
@NullMarked
package io.systole.pacemaker.migration;

import org.jspecify.annotations.NullMarked;
