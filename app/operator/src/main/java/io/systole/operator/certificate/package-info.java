/// The TLS certificate of `systoled`: a self-signed one, or the administrator's.
@NullMarked
package io.systole.operator.certificate;

import org.jspecify.annotations.NullMarked;
