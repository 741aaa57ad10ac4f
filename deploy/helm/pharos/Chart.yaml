apiVersion: v2
name: pharos
description: A service registry and configuration centre for the clients of Nacos
type: application
version: 0.7.0
appVersion: 0.7.0
# minReadySeconds of a StatefulSet is stable from this version on.
kubeVersion: ">=1.25.0-0"
