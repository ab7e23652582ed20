@echo off
rem SPDX-License-Identifier: Apache-2.0
rem The check script for PowerShell and the Command Prompt. Run it without arguments to see its usage.
setlocal DisableDelayedExpansion
set "bin="
if not defined JAVA_HOME goto run
set "bin=%JAVA_HOME:"=%\bin\"

:run
"%bin%javac.exe" --release 25 --version >nul 2>&1
if errorlevel 1 goto noJdk
"%bin%java.exe" -XX:TieredStopAtLevel=1 "%~dp0src\test\java\course\runner\CheckLauncher.java" "%~dp0." %*
exit /b %errorlevel%

:noJdk
>&2 echo check: install JDK 25 or newer, and set JAVA_HOME to its directory
exit /b 2
