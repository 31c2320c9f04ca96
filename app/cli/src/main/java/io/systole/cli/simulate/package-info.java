/// `simulate` and `audit`: what would happen to the cluster of a document.
@NullMarked
package io.systole.cli.simulate;

import org.jspecify.annotations.NullMarked;
