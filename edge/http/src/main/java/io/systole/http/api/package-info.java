/// The routes of the API. Each is declared once, for both the server and `openapi.json`.
@NullMarked
package io.systole.http.api;

import org.jspecify.annotations.NullMarked;
