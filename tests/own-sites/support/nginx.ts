import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { installWithApt } from '#tests/commands/testing/debian'
import { makeCertificate } from '#tests/support/network/certificate'

/** A running nginx with the example configuration of lib/cli/deploy. */
export type Nginx = { certificate: string; folder: string; stop(): Promise<void> }

/** Finds nginx, and installs it if needed and possible. Null if unavailable. */
export async function findNginx(): Promise<string | null> {
  if (!found()) await installWithApt(['nginx', 'openssl'])
  return found()
}

function found(): string | null {
  const runs = (program: string, flag: string) => spawnSync(program, [flag]).status === 0
  if (!runs('openssl', 'version')) return null
  return ['nginx', '/usr/sbin/nginx'].find((program) => runs(program, '-v')) ?? null
}

/** nginx's own ports, and those of the servers behind it. */
type Ports = { http: number; https: number; sites: number[] }

/** Runs the example configuration with other ports, certificate and folder. `log` is an open file for its errors. */
export async function startNginx(program: string, ports: Ports, log?: number): Promise<Nginx> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-nginx-'))
  chmodSync(folder, 0o755)
  mkdirSync(join(folder, 'temp'))
  const certificate = join(folder, 'certificate.pem')
  const { cert } = makeCertificate(folder)
  writeFileSync(join(folder, 'site.conf'), example(folder, certificate, ports))
  writeFileSync(join(folder, 'nginx.conf'), around(folder))
  const child = spawn(program, ['-p', folder, '-c', join(folder, 'nginx.conf'), '-e', 'stderr'], {
    stdio: ['ignore', 'ignore', log ?? 'inherit'],
  })
  return { certificate: cert, folder, stop: () => stop(child, folder) }
}

/** Throws if a replacement does not match: the example has changed, and the test would no longer cover it. */
function example(folder: string, certificate: string, ports: Ports): string {
  const replacements: [RegExp, string][] = [
    [/server 127\.0\.0\.1:3000(.*;)/, ports.sites.map((port) => `server 127.0.0.1:${port}$1`).join('\n')],
    [/listen 80;/, `listen 127.0.0.1:${ports.http};`],
    [/listen 443 ssl http2;/, `listen 127.0.0.1:${ports.https} ssl http2;`],
    [/ *listen \[::\]:80;\n/, ''],
    [/ *listen \[::\]:443 ssl http2;\n/, ''],
    [/https:\/\/\$server_name\$/, `https://$server_name:${ports.https}$`],
    [/ssl_certificate \S+;/, `ssl_certificate ${certificate};`],
    [/ssl_certificate_key \S+;/, `ssl_certificate_key ${join(folder, 'key.pem')};`],
  ]
  let text = readFileSync('lib/cli/deploy/nginx.conf', 'utf8')
  for (const [what, by] of replacements) {
    if (!what.test(text)) throw new Error(`The example configuration does not contain ${what}.`)
    text = text.replace(what, by)
  }
  return text.replaceAll('meet.example.org', '127.0.0.1')
}

function around(folder: string): string {
  const temp = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
  return [
    ...(process.getuid?.() === 0 ? ['user root;'] : []),
    'daemon off;',
    'worker_processes 1;',
    `pid ${join(folder, 'nginx.pid')};`,
    'events { worker_connections 512; }',
    'http {',
    '  access_log off;',
    '  gzip on;',
    ...temp.map((name) => `  ${name}_temp_path ${join(folder, 'temp', name)};`),
    '  include site.conf;',
    '}',
  ].join('\n')
}

async function stop(child: ChildProcess, folder: string): Promise<void> {
  if (child.exitCode === null) {
    const gone = once(child, 'exit')
    child.kill('SIGTERM')
    await gone
  }
  rmSync(folder, { recursive: true, force: true })
}
