/// Lets the `systoled` daemons of a cluster find and authenticate each other without configuration.
///
/// Each publishes its address and the fingerprint of its certificate in a private node attribute, and proves with the key of that
/// certificate who it is.
@NullMarked
package io.systole.operator.peer;

import org.jspecify.annotations.NullMarked;
