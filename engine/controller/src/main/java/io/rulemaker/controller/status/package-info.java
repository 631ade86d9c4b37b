/**
 * Reads and writes the status section of a CIB. No other package of the controller and membership
 * modules knows the XML of node states and operation histories.
 */
@NullMarked
package io.rulemaker.controller.status;

import org.jspecify.annotations.NullMarked;
