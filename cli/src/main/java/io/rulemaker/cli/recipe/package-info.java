/** Parameterized configuration templates for common applications. */
package io.rulemaker.cli.recipe;
