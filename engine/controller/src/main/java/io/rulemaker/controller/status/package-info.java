/** Writes operation histories and fail counts to the status section of a CIB. */
package io.rulemaker.controller.status;
