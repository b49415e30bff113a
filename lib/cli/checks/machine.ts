import { existsSync, readFileSync } from 'node:fs'
import { checkPictures } from '#domains/health/rules'
import { runChildProgram } from '#lib/cli/command/run'
import { measureDiskSpace } from '#lib/db/disk-space'
import { canDrawPictures } from '#lib/images/can-draw'
import { usableMemory } from '../../programs/memory.mjs'
import { type Finding, fine, problem, unknown } from './finding.ts'

const gigabytes = (bytes: number) => `${(bytes / 1e9).toFixed(1)} GB`

const hasSystemd = (): boolean => existsSync('/run/systemd/system')

/** Ubuntu counts too. */
export const isDebianWithSystemd = (): boolean => existsSync('/etc/debian_version') && hasSystemd()

function measureMemory(): { memory: number; swap: number } {
  const info = existsSync('/proc/meminfo') ? readFileSync('/proc/meminfo', 'utf8') : ''
  const memory = usableMemory()
  return { memory, swap: Number(/^SwapTotal:\s*(\d+)/m.exec(info)?.[1] ?? 0) * 1024 }
}

/** A clone builds each upgrade while the site runs. The limits are just under 1 and 2 GB, as the kernel reserves some. */
export function checkMemory(isClone: boolean, { memory, swap } = measureMemory()): Finding {
  if (memory < 0.85e9) return problem(`${gigabytes(memory)} is too little. Use a server with 1 GB or more.`)
  if (!isClone || memory + swap >= 1.9e9) return fine(`${gigabytes(memory)}, and ${gigabytes(swap)} of swap.`)
  return problem(
    `${gigabytes(memory)} is too little to build. Use the package, or add swap: fallocate -l 2G /swapfile && chmod 600 /swapfile && mkswap /swapfile && swapon /swapfile && echo '/swapfile none swap sw 0 0' >> /etc/fstab`,
  )
}

/** The first Node 26 without known faults that are rated high or critical. docs/requirements.md names it too. */
export const firstSafeNode = '26.15.1'

/** An older Node still starts the site, since a mirror of conda-forge may not have a newer one yet. */
export function checkNode(version = process.versions.node): Finding {
  if (version.localeCompare(firstSafeNode, 'en', { numeric: true }) >= 0) return fine(`It is version ${version}.`)

  return problem(
    `Version ${version}, in ${process.execPath}, has known security faults. Get ${firstSafeNode} or newer, and restart the site. See “Node and PostgreSQL” in docs/operating.md.`,
  )
}

export async function checkFreeSpace(folder: string, bytes: number): Promise<Finding> {
  const disk = await measureDiskSpace(folder)
  if (!disk) return unknown(`The disk with ${folder} reports no size.`)

  return judgeFreeSpace(folder, disk.free, bytes)
}

export function judgeFreeSpace(folder: string, free: number, bytes: number): Finding {
  const text = `${folder} has ${gigabytes(free)} free.`
  return free < bytes ? problem(`${text} Make room for ${gigabytes(bytes)}.`) : fine(text)
}

export async function checkDrawing(): Promise<Finding> {
  const found = checkPictures({ canDrawPictures: await canDrawPictures() })

  return found ? problem(found.advice) : fine('They can be drawn.')
}

export async function checkStartAtBoot(): Promise<Finding> {
  const state = hasSystemd() ? (await runChildProgram('systemctl', ['is-enabled', 'quorum'])).output.trim() : ''
  if (state === 'enabled') return fine('systemd starts the site.')
  return state === 'disabled' || state === 'masked'
    ? problem('The site won’t start after a reboot. Run: systemctl unmask quorum && systemctl enable quorum')
    : unknown('There is no systemd unit named quorum. Make sure that something starts the site after a reboot.')
}
