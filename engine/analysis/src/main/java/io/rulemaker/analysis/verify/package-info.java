/**
 * Finds errors and risks in a configuration, both while reading it and by checking the CIB itself.
 */
package io.rulemaker.analysis.verify;
