/** Parameterized configuration templates for common applications. */
package io.rulemaker.admin.recipe;
