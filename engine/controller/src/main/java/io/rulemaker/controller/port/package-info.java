/** The interfaces between the engine and its environment, and the records that they exchange. */
@NullMarked
package io.rulemaker.controller.port;

import org.jspecify.annotations.NullMarked;
