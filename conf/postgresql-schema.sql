-- Tables for configurations in PostgreSQL. They have the columns that Nacos 3.2 expects.
-- Run this file once in an empty database or schema:
--
--     psql -v ON_ERROR_STOP=1 -d nacos -f conf/postgresql-schema.sql
--
-- If one of the tables exists already, the file stops with an error and changes nothing.
-- Pharos uses an existing Nacos database as it is, without this file. At its first start, Pharos
-- adds the tables pharos_state and pharos_change.

BEGIN;

-- The current version of each configuration.
CREATE TABLE config_info (
  id bigserial,
  data_id varchar(255) NOT NULL,
  group_id varchar(128),
  tenant_id varchar(128) NOT NULL DEFAULT '', -- namespace; empty for the public namespace
  content text NOT NULL,
  md5 varchar(32),
  type varchar(64), -- such as yaml or json
  app_name varchar(128),
  c_desc varchar(256),
  c_use varchar(64),
  effect varchar(64),
  c_schema text,
  encrypted_data_key varchar(1024) NOT NULL DEFAULT '', -- empty for plain content
  src_user text, -- who published it last
  src_ip varchar(50),
  gmt_create timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  gmt_modified timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  PRIMARY KEY (id),
  UNIQUE (data_id, group_id, tenant_id)
);

-- Versions for some clients only, chosen by address (beta) or by tag.
CREATE TABLE config_info_gray (
  id bigserial,
  data_id varchar(255) NOT NULL,
  group_id varchar(128) NOT NULL,
  tenant_id varchar(128) NOT NULL DEFAULT '',
  gray_name varchar(128) NOT NULL, -- beta, or tag_ and the tag
  gray_rule text NOT NULL, -- JSON: which clients get it
  content text NOT NULL,
  md5 varchar(32),
  app_name varchar(128),
  encrypted_data_key varchar(256) NOT NULL DEFAULT '',
  src_user text,
  src_ip varchar(100),
  gmt_create timestamp(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3),
  gmt_modified timestamp(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3),
  PRIMARY KEY (id),
  UNIQUE (data_id, group_id, tenant_id, gray_name)
);
CREATE INDEX config_info_gray_dataid_gmt_modified ON config_info_gray (data_id, gmt_modified);
CREATE INDEX config_info_gray_gmt_modified ON config_info_gray (gmt_modified);

-- One row for each change: what was inserted, what an update replaced, or what was deleted.
CREATE TABLE his_config_info (
  nid bigserial,
  id bigint NOT NULL, -- of the row in config_info; 0 for a new configuration
  data_id varchar(255) NOT NULL,
  group_id varchar(128) NOT NULL,
  tenant_id varchar(128) NOT NULL DEFAULT '',
  op_type char(10), -- I, U or D
  content text NOT NULL,
  md5 varchar(32),
  app_name varchar(128),
  encrypted_data_key varchar(1024) NOT NULL DEFAULT '',
  publish_type varchar(50) DEFAULT 'formal', -- formal or gray
  gray_name varchar(128),
  ext_info text, -- JSON: type, description and the like
  src_user text,
  src_ip varchar(50),
  gmt_create timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  gmt_modified timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  PRIMARY KEY (nid)
);
CREATE INDEX his_config_info_gmt_create ON his_config_info (gmt_create);
CREATE INDEX his_config_info_gmt_modified ON his_config_info (gmt_modified);
CREATE INDEX his_config_info_did ON his_config_info (data_id);

-- Labels of configurations, called config_tags by clients.
CREATE TABLE config_tags_relation (
  nid bigserial,
  id bigint NOT NULL, -- of the row in config_info
  tag_name varchar(128) NOT NULL,
  tag_type varchar(64),
  data_id varchar(255) NOT NULL,
  group_id varchar(128) NOT NULL,
  tenant_id varchar(128) NOT NULL DEFAULT '',
  PRIMARY KEY (nid),
  UNIQUE (id, tag_name, tag_type)
);
CREATE INDEX config_tags_relation_tenant_id ON config_tags_relation (tenant_id);

-- Namespaces, without the public namespace.
CREATE TABLE tenant_info (
  id bigserial,
  kp varchar(128) NOT NULL, -- always 1
  tenant_id varchar(128) NOT NULL DEFAULT '',
  tenant_name varchar(128) DEFAULT '',
  tenant_desc varchar(256),
  create_source varchar(32),
  gmt_create timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  gmt_modified timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  PRIMARY KEY (id),
  UNIQUE (kp, tenant_id)
);
CREATE INDEX tenant_info_tenant_id ON tenant_info (tenant_id);

-- Capacities of groups and namespaces; 0 stands for the default.
CREATE TABLE group_capacity (
  id bigserial,
  group_id varchar(128) NOT NULL DEFAULT '', -- empty for the whole cluster
  quota int NOT NULL DEFAULT 0,
  usage int NOT NULL DEFAULT 0,
  max_size int NOT NULL DEFAULT 0,
  max_aggr_count int NOT NULL DEFAULT 0,
  max_aggr_size int NOT NULL DEFAULT 0,
  max_history_count int NOT NULL DEFAULT 0,
  gmt_create timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  gmt_modified timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  PRIMARY KEY (id),
  UNIQUE (group_id)
);

CREATE TABLE tenant_capacity (
  id bigserial,
  tenant_id varchar(128) NOT NULL DEFAULT '',
  quota int NOT NULL DEFAULT 0,
  usage int NOT NULL DEFAULT 0,
  max_size int NOT NULL DEFAULT 0,
  max_aggr_count int NOT NULL DEFAULT 0,
  max_aggr_size int NOT NULL DEFAULT 0,
  max_history_count int NOT NULL DEFAULT 0,
  gmt_create timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  gmt_modified timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  PRIMARY KEY (id),
  UNIQUE (tenant_id)
);

-- Accounts, their roles, and what a role may do.
CREATE TABLE users (
  username varchar(50) NOT NULL PRIMARY KEY,
  password varchar(500) NOT NULL, -- as a BCrypt hash
  enabled boolean NOT NULL
);

CREATE TABLE roles (
  username varchar(50) NOT NULL,
  role varchar(50) NOT NULL,
  PRIMARY KEY (username, role)
);

CREATE TABLE permissions (
  role varchar(50) NOT NULL,
  resource varchar(512) NOT NULL,
  action varchar(8) NOT NULL,
  PRIMARY KEY (role, resource, action)
);

-- Pharos does not use the last three tables. Nacos 3.2 needs them for its AI features.
CREATE TABLE ai_resource (
  id bigserial PRIMARY KEY,
  namespace_id varchar(128) NOT NULL DEFAULT '',
  name varchar(256) NOT NULL,
  type varchar(32) NOT NULL,
  c_desc text,
  download_count bigint NOT NULL DEFAULT 0,
  gmt_create timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  gmt_modified timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  c_from varchar(256) NOT NULL DEFAULT 'local',
  owner varchar(128) NOT NULL DEFAULT '',
  scope varchar(16) NOT NULL DEFAULT 'PRIVATE',
  status varchar(32),
  meta_version bigint NOT NULL DEFAULT 1,
  version_info text,
  biz_tags text,
  ext text,
  UNIQUE (namespace_id, name, type, c_from)
);

CREATE TABLE ai_resource_version (
  id bigserial PRIMARY KEY,
  namespace_id varchar(128) NOT NULL DEFAULT '',
  name varchar(256) NOT NULL,
  type varchar(32) NOT NULL,
  c_desc text,
  download_count bigint NOT NULL DEFAULT 0,
  gmt_create timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  gmt_modified timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP,
  version varchar(64) NOT NULL,
  status varchar(32) NOT NULL,
  author varchar(128),
  storage text,
  publish_pipeline_info text,
  UNIQUE (namespace_id, name, type, version)
);

CREATE TABLE pipeline_execution (
  execution_id varchar(64) PRIMARY KEY,
  namespace_id varchar(128),
  resource_name varchar(256) NOT NULL,
  resource_type varchar(32) NOT NULL,
  version varchar(64),
  status varchar(32) NOT NULL,
  pipeline text NOT NULL,
  create_time bigint NOT NULL,
  update_time bigint NOT NULL
);

COMMIT;
