// Forwards connections from one port of 127.0.0.1 to another, and delays each direction by half a
// millisecond. The timers of Node.js are too coarse for that. Arguments: its port, the target's port.
#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <unistd.h>

static const useconds_t delay_us = 500;
static const int on = 1;

// Each direction owns its two descriptors, so that it can close them without regard to the other one.
struct direction {
  int from, to;
};

static void *forward(void *argument) {
  struct direction *direction = argument;
  char bytes[1 << 20];
  setsockopt(direction->to, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  for (ssize_t size; (size = read(direction->from, bytes, sizeof bytes)) > 0;) {
    usleep(delay_us);
    // The rest of a long message has arrived meanwhile, and must not wait again.
    ssize_t rest = recv(direction->from, bytes + size, sizeof bytes - size, MSG_DONTWAIT);
    if (rest > 0) size += rest;
    if (send(direction->to, bytes, size, MSG_NOSIGNAL) < size) break;
  }
  shutdown(direction->to, SHUT_RDWR);
  close(direction->from);
  close(direction->to);
  free(direction);
  return NULL;
}

static void start_forwarding(int from, int to) {
  struct direction *direction = malloc(sizeof *direction);
  *direction = (struct direction){dup(from), dup(to)};
  pthread_t thread;
  if (pthread_create(&thread, NULL, forward, direction) != 0) abort();
  pthread_detach(thread);
}

static struct sockaddr_in loopback(const char *port) {
  return (struct sockaddr_in){AF_INET, htons(atoi(port)), {htonl(INADDR_LOOPBACK)}};
}

int main(int count, char **arguments) {
  if (count != 3) return 2;
  struct sockaddr_in own = loopback(arguments[1]), target = loopback(arguments[2]);
  // By default, Linux lets each sleep take 50 microseconds longer.
  prctl(PR_SET_TIMERSLACK, 1);
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (void *)&own, sizeof own) != 0 || listen(listener, 128) != 0) {
    perror("The proxy cannot listen");
    return 1;
  }
  for (int client; (client = accept(listener, NULL, NULL)) >= 0;) {
    int server = socket(AF_INET, SOCK_STREAM, 0);
    if (connect(server, (void *)&target, sizeof target) == 0) {
      start_forwarding(client, server);
      start_forwarding(server, client);
    }
    close(client);
    close(server);
  }
  perror("The proxy cannot accept a connection");
  return 1;
}
