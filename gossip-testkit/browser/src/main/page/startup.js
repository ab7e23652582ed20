// SPDX-License-Identifier: Apache-2.0

/* Reports why the page could not start. This script uses old syntax so that it also runs in outdated browsers. */

document.getElementById("unstarted").textContent = "Loading the simulator …";
window.addEventListener("error", function (event) {
  var message = document.getElementById("unstarted");
  var hasStarted = document.documentElement.className.indexOf("started") >= 0;
  if (!message.className) {
    message.className = "failed";
    message.textContent = hasStarted
      ? "The simulation has stopped because of an error. Reload the page to start over. " + event.message
      : "This page could not start. It needs a browser from 2023 or later, and the complete file. " + event.message;
  }
});
