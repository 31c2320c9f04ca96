/// A cluster as another server reports it, for programs that run anywhere.
@NullMarked
package io.systole.http.client;

import org.jspecify.annotations.NullMarked;
