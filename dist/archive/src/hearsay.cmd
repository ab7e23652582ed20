@echo off
rem SPDX-License-Identifier: Apache-2.0
rem Runs Hearsay with the Java in JAVA_HOME, or with the Java on the PATH if JAVA_HOME is not set.
rem HEARSAY_OPTS: additional JVM options.
rem HEARSAY_HOME: the directory that contains hearsay.jar and lib. Defaults to this script's directory.
setlocal DisableDelayedExpansion
set "jar=%~dp0hearsay.jar"
if defined HEARSAY_HOME set "jar=%HEARSAY_HOME%\hearsay.jar"
if not exist "%jar%" goto noJar

if not defined JAVA_HOME goto checkVersion
set "JAVA_HOME=%JAVA_HOME:"=%"
if not exist "%JAVA_HOME%\bin\java.exe" goto wrongJavaHome
set "PATH=%JAVA_HOME%\bin;%PATH%"

:checkVersion
java.exe -fullversion >nul 2>&1
if errorlevel 1 goto noJava
set "javaVersion=0"
for /f "tokens=4" %%v in ('java.exe -fullversion 2^>^&1') do set "javaVersion=%%~v"
for /f "delims=.+-" %%v in ("%javaVersion%") do set "javaVersion=%%v"
if %javaVersion% lss 25 goto noJava

rem JVM warnings go to standard error, because standard output is reserved for results.
set "required=--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Xlog:disable -Xlog:all=warning:stderr"
rem These versions copy some arrays incorrectly with compact object headers, which some vendors enable by default.
if %javaVersion% leq 26 set "required=%required% -XX:-UseCompactObjectHeaders"

java.exe %required% %HEARSAY_OPTS% -jar "%jar%" %*
exit /b %errorlevel%

:noJar
>&2 echo hearsay: "%jar%" does not exist: unpack the whole archive, or set HEARSAY_HOME
exit /b 2

:wrongJavaHome
>&2 echo hearsay: JAVA_HOME is "%JAVA_HOME%", but that directory does not contain bin\java.exe: set it to the directory of Java 25 or newer
exit /b 2

:noJava
>&2 echo hearsay: requires Java 25 or newer: install it, and set JAVA_HOME to its directory
exit /b 2
