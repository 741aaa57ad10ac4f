// Test driver for nacos-sdk-go since 2.0, which uses gRPC.
package main

import (
	"clients/driver"

	"github.com/nacos-group/nacos-sdk-go/v2/clients"
	"github.com/nacos-group/nacos-sdk-go/v2/clients/config_client"
	"github.com/nacos-group/nacos-sdk-go/v2/clients/naming_client"
	"github.com/nacos-group/nacos-sdk-go/v2/common/constant"
	"github.com/nacos-group/nacos-sdk-go/v2/model"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"
)

type client struct {
	naming naming_client.INamingClient
	config config_client.IConfigClient
}

func main() {
	driver.Run(&client{})
}

func (sdk *client) Open(options driver.Options) (err error) {
	param := vo.NacosClientParam{
		ClientConfig: &constant.ClientConfig{
			NamespaceId:          options.Namespace,
			Username:             options.Username,
			Password:             options.Password,
			TimeoutMs:            5000,
			UpdateCacheWhenEmpty: true,
			CacheDir:             "cache",
			LogDir:               "logs",
			LogLevel:             "debug",
			AppendToStdout:       true,
		},
		ServerConfigs: []constant.ServerConfig{{IpAddr: options.Host, Port: options.Port}},
	}
	if sdk.naming, err = clients.NewNamingClient(param); err != nil {
		return err
	}
	sdk.config, err = clients.NewConfigClient(param)
	return err
}

func (sdk *client) Register(instance driver.Registration) (bool, error) {
	return sdk.naming.RegisterInstance(vo.RegisterInstanceParam(instance))
}

func (sdk *client) Deregister(instance driver.Deregistration) (bool, error) {
	return sdk.naming.DeregisterInstance(vo.DeregisterInstanceParam(instance))
}

func (sdk *client) Query(service, group string) ([]driver.Instance, error) {
	param := vo.SelectAllInstancesParam{ServiceName: service, GroupName: group}
	found, err := sdk.naming.SelectAllInstances(param)
	return driver.Instances(found), err
}

func (sdk *client) QueryHealthy(service, group string, healthy bool) ([]driver.Instance, error) {
	param := vo.SelectInstancesParam{ServiceName: service, GroupName: group, HealthyOnly: healthy}
	found, err := sdk.naming.SelectInstances(param)
	return driver.Instances(found), err
}

func (sdk *client) Services(group string, page, size uint32) ([]string, error) {
	param := vo.GetAllServiceInfoParam{GroupName: group, PageNo: page, PageSize: size}
	found, err := sdk.naming.GetAllServicesInfo(param)
	return found.Doms, err
}

func (sdk *client) Subscribe(service, group string, changed func([]driver.Instance)) error {
	return sdk.naming.Subscribe(&vo.SubscribeParam{
		ServiceName: service,
		GroupName:   group,
		SubscribeCallback: func(found []model.Instance, _ error) {
			changed(driver.Instances(found))
		},
	})
}

func (sdk *client) Batch(service, group string, all []driver.Registration) (bool, error) {
	param := vo.BatchRegisterInstanceParam{ServiceName: service, GroupName: group}
	for _, instance := range all {
		param.Instances = append(param.Instances, vo.RegisterInstanceParam(instance))
	}
	return sdk.naming.BatchRegisterInstance(param)
}

func (sdk *client) Healthy() bool {
	// Version 2.2 does not have this method.
	naming, ok := sdk.naming.(interface{ ServerHealthy() bool })
	return !ok || naming.ServerHealthy()
}

func (sdk *client) Publish(dataID, group, content string) (bool, error) {
	return sdk.config.PublishConfig(vo.ConfigParam{DataId: dataID, Group: group, Content: content})
}

func (sdk *client) PublishOver(dataID, group, content, md5 string) (bool, error) {
	param := vo.ConfigParam{DataId: dataID, Group: group, Content: content, CasMd5: md5}
	return sdk.config.PublishConfig(param)
}

func (sdk *client) Get(dataID, group string) (string, error) {
	return sdk.config.GetConfig(vo.ConfigParam{DataId: dataID, Group: group})
}

func (sdk *client) Remove(dataID, group string) (bool, error) {
	return sdk.config.DeleteConfig(vo.ConfigParam{DataId: dataID, Group: group})
}

func (sdk *client) Listen(dataID, group string, changed func(string)) error {
	return sdk.config.ListenConfig(vo.ConfigParam{
		DataId:   dataID,
		Group:    group,
		OnChange: func(_, _, _, content string) { changed(content) },
	})
}
