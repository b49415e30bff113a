import { onTestFinished } from 'vitest'

type System = { platform: NodeJS.Platform; arch?: NodeJS.Architecture }

/** Makes this process report another system, until the end of the test. Paths and programs stay this machine's. */
export function pretendSystem({ platform, arch = 'x64' }: System): void {
  const real = { platform: { value: process.platform }, arch: { value: process.arch } }
  onTestFinished(() => void Object.defineProperties(process, real))

  Object.defineProperties(process, { platform: { value: platform }, arch: { value: arch } })
}

/** The options with which a new Node reports another system. */
export function optionsToPretend({ platform, arch = 'x64' }: System): string[] {
  const code = `Object.defineProperties(process, { platform: { value: '${platform}' }, arch: { value: '${arch}' } })`

  return ['--import', `data:text/javascript,${encodeURIComponent(code)}`]
}
