<?xml version="1.0" encoding="UTF-8"?>
<package-spec xmlns="urn:jboss:galleon:package:2.0" name="reprise-production"/>
