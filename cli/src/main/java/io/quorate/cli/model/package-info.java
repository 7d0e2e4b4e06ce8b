/** What the commands and the page show, as records. They are also the output of {@code -o json}, so fields are only ever added. */
package io.quorate.cli.model;
