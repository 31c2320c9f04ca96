/// The callers of service checks: the resource agents' script, and the host for `systoled`'s regular checks.
@NullMarked
package io.systole.host.service;

import org.jspecify.annotations.NullMarked;
