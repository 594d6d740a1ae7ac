@echo off
rem Runs reprise-cli.jar from the directory of this script. Needs Java 17 or later.
setlocal DisableDelayedExpansion
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java"
"%JAVA%" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC %REPRISE_JAVA_OPTS% -jar "%~dp0reprise-cli.jar" %*
exit /b %ERRORLEVEL%
