apiVersion: v2
name: pharos
description: A service registry and configuration centre for the clients of Nacos
type: application
version: 0.8.0
appVersion: 0.8.0
# minReadySeconds of a StatefulSet is stable from this version on.
kubeVersion: ">=1.25.0-0"
