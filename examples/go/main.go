// Registers an instance, and prints each change of its service and of a configuration.
package main

import (
	"context"
	"fmt"
	"log"
	"net/url"
	"os"
	"os/signal"
	"strconv"
	"strings"

	"github.com/nacos-group/nacos-sdk-go/v2/clients"
	"github.com/nacos-group/nacos-sdk-go/v2/common/constant"
	"github.com/nacos-group/nacos-sdk-go/v2/model"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"
)

const service = "go-example"

func main() {
	param := settings()
	config, err := clients.NewConfigClient(param)
	check(err)
	defer config.CloseClient()
	naming, err := clients.NewNamingClient(param)
	check(err)
	defer naming.CloseClient()

	file := vo.ConfigParam{DataId: "go-example.properties", Group: "DEFAULT_GROUP"}
	content, err := config.GetConfig(file)
	check(err)
	printContent(content)
	file.OnChange = func(_, _, _, content string) { printContent(content) }
	check(config.ListenConfig(file))

	check(naming.Subscribe(&vo.SubscribeParam{ServiceName: service, SubscribeCallback: printInstances}))
	registered, err := naming.RegisterInstance(vo.RegisterInstanceParam{
		ServiceName: service,
		Ip:          "127.0.0.1",
		Port:        8000,
		Weight:      1,
		Enable:      true,
		Healthy:     true,
		Ephemeral:   true,
	})
	check(err)
	if !registered { // the SDK reports a refusal without an error
		log.Fatal("the server has refused the instance; are user and password right?")
	}

	// The instance is listed as long as this process lives.
	running, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	<-running.Done()
}

func settings() vo.NacosClientParam {
	addresses := os.Getenv("NACOS_ADDRESS")
	if addresses == "" {
		addresses = "127.0.0.1:8848"
	}
	var servers []constant.ServerConfig
	for _, address := range strings.Split(addresses, ",") {
		servers = append(servers, server(address))
	}
	return vo.NacosClientParam{
		ServerConfigs: servers,
		ClientConfig: &constant.ClientConfig{
			Username:            os.Getenv("NACOS_USERNAME"),
			Password:            os.Getenv("NACOS_PASSWORD"),
			CacheDir:            "cache",
			LogDir:              "log",
			NotLoadCacheAtStart: true,
			TLSCfg: constant.TLSConfig{
				Appointed: true, // otherwise the SDK reads variables of its own
				Enable:    servers[0].Scheme == "https",
				CaFile:    os.Getenv("NACOS_CA_FILE"),
			},
		},
	}
}

// server parses host:port or https://host:port.
func server(address string) constant.ServerConfig {
	if !strings.Contains(address, "://") {
		address = "http://" + address
	}
	parsed, err := url.Parse(address)
	check(err)
	port, err := strconv.ParseUint(parsed.Port(), 10, 16)
	if err != nil {
		log.Fatalf("NACOS_ADDRESS: %s has no valid port", address)
	}
	return constant.ServerConfig{Scheme: parsed.Scheme, IpAddr: parsed.Hostname(), Port: port}
}

func printContent(content string) {
	if content == "" {
		content = "(none)"
	}
	fmt.Println("configuration:", content)
}

func printInstances(instances []model.Instance, _ error) {
	fmt.Print("instances:")
	for _, one := range instances {
		fmt.Printf(" %s:%d", one.Ip, one.Port)
	}
	fmt.Println()
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
