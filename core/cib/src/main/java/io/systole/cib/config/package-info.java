/// The configuration section of a CIB, as records.
///
/// References are resolved and templates merged in. Rules, defaults and legacy values are evaluated by the code that uses the
/// records. `NameValueTable` knows the precedence of name/value blocks.
@NullMarked
package io.systole.cib.config;

import org.jspecify.annotations.NullMarked;
