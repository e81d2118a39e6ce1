// A worker over HTTP, with only the standard library: go build && ./worker http://127.0.0.1:1338
package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/signal"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const topic, consumer = "orders", "billing"

var (
	ackTimeout = time.Duration(setting("ACK_TIMEOUT_MS", 30_000)) * time.Millisecond
	options    = url.Values{
		"from":         {"2019-05-03"}, // This applies only to a new consumer.
		"ackTimeoutMs": {fmt.Sprint(ackTimeout.Milliseconds())},
		"instance":     {randomName()},
		"max":          {"1"},    // The timeout of each event starts when the worker takes it.
		"waitMs":       {"2000"}, // An idle worker needs up to this long to stop.
		"payload":      {"base64"},
	}
	client = newClient()
)

func init() {
	if attempts := setting("MAX_ATTEMPTS", 0); attempts > 0 {
		options.Set("maxAttempts", fmt.Sprint(attempts))
	}
}

type fields map[string]any

type delivery struct {
	Token string
	Event struct {
		ID       string
		Payload  []byte `json:"payloadBase64"`
		Metadata map[string]json.RawMessage
	}
}

type response struct {
	Deliveries []delivery
	Warnings   []string
	Expired    []string
	Code       string // Only an error has a code.
}

func main() {
	if len(os.Args) != 2 || !regexp.MustCompile(`^https?://`).MatchString(os.Args[1]) {
		log.Fatal("Pass the server's URL, such as http://127.0.0.1:1338")
	}
	stopping, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()
	take := "/topics/" + url.PathEscape(topic) + "/consumers/" + url.PathEscape(consumer) + "/take?"
	// The server takes back whatever it has sent after this token, without counting an attempt.
	received := ""
	for stopping.Err() == nil {
		taken := post(take+options.Encode()+"&received="+received, fields{})
		if taken == nil || stopping.Err() != nil {
			continue
		}
		for _, warning := range taken.Warnings {
			log.Print(warning)
		}
		for _, job := range taken.Deliveries {
			received = job.Token
			run(job)
		}
	}
	post("/deliveries/leave?received="+received, fields{"instance": options.Get("instance")})
}

// run runs one job, extends its lease meanwhile, and reports its result.
func run(job delivery) {
	lease, end := context.WithCancel(context.Background())
	go func() {
		for {
			select {
			case <-lease.Done():
				return
			case <-time.After(ackTimeout / 3):
				if !report("extend", job.Token, fields{}) {
					end()
				}
			}
		}
	}()
	action, body := "ack", fields{}
	if len(job.Event.Payload) == 0 && job.Event.Metadata["redacted"] != nil {
		// A redaction cancels the job.
	} else if err := handle(lease, job.Event.ID, job.Event.Payload); err != nil {
		log.Printf("The job of event %s failed: %v", job.Event.ID, err)
		action, body = "nack", fields{"error": fmt.Sprintf("%.1000s", err)}
	}
	lost := lease.Err() != nil
	end()
	if lost || !report(action, job.Token, body) {
		log.Printf("The worker lost event %s, so it may come again", job.Event.ID)
	}
}

// report retries for as long as a lease lasts. It returns false if the worker has lost the delivery.
func report(action, token string, body fields) bool {
	body["tokens"] = []string{token}
	for start := time.Now(); time.Since(start) < ackTimeout; {
		if result := post("/deliveries/"+action, body); result != nil {
			return result.Code == "" && len(result.Expired) == 0
		}
	}
	return false
}

// post pauses and returns nil after a temporary failure. Other failures end the program.
func post(path string, body fields) *response {
	status, text, err := send(path, body)
	var result response
	isJSON := json.Unmarshal(text, &result) == nil
	switch {
	case err != nil:
		log.Printf("A request failed: %v", err)
	case status == 200 && isJSON:
		return &result
	case result.Code == "GOETHE_FENCED":
		// A seek has ended all deliveries. The next take continues at the new position.
		log.Printf("%s", text)
		return &result
	case status >= 500 || status == 408 || status == 429:
		log.Printf("A request failed: %d %s", status, text)
	default:
		log.Fatalf("The server refused the request: %d %s", status, text)
	}
	time.Sleep(time.Second)
	return nil
}

func send(path string, body fields) (int, []byte, error) {
	address := strings.TrimRight(os.Args[1], "/") + "/v1" + path
	request := must(http.NewRequest("POST", address, bytes.NewReader(must(json.Marshal(body)))))
	request.Header.Set("Content-Type", "application/json")
	if token := os.Getenv("GOETHE_TOKEN"); token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	reply, err := client.Do(request)
	if err != nil {
		return 0, nil, err
	}
	defer reply.Body.Close()
	text, err := io.ReadAll(reply.Body)
	return reply.StatusCode, text, err
}

func newClient() *http.Client {
	config := &tls.Config{}
	if file := os.Getenv("GOETHE_TLS_CA"); file != "" {
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(must(os.ReadFile(file))) {
			log.Fatal("GOETHE_TLS_CA must contain a certificate in PEM format")
		}
	}
	const timeout = 10 * time.Second
	return &http.Client{Timeout: timeout + ackTimeout, Transport: &http.Transport{
		Proxy:                 http.ProxyFromEnvironment,
		DialContext:           (&net.Dialer{Timeout: timeout}).DialContext,
		TLSClientConfig:       config,
		TLSHandshakeTimeout:   timeout,
		ResponseHeaderTimeout: timeout,
	}}
}

func setting(name string, fallback int) int {
	if text := os.Getenv(name); text != "" {
		return must(strconv.Atoi(text))
	}
	return fallback
}

func randomName() string {
	name := make([]byte, 16)
	must(rand.Read(name))
	return fmt.Sprintf("%x", name)
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
