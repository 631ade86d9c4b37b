/** Sends cluster events to external systems and receives messages from them. */
@NullMarked
package io.rulemaker.node.integration;

import org.jspecify.annotations.NullMarked;
