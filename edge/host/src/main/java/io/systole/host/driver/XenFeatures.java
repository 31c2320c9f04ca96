package io.systole.host.driver;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.facts.GuestNeeds;
import java.math.BigInteger;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Decodes the processor features in `xl info`. Only those are named that a guest can use, with libvirt's names.
final class XenFeatures {
    private static final Pattern CAPABILITIES =
            Pattern.compile("(?m)^hw_caps *: (\\p{XDigit}{8}(:\\p{XDigit}{8}){6,})$");
    private static final Pattern CPUID_SETTING = Pattern.compile("(?m)^\\s*cpuid\\s*=");

    /// `BIT=NAME` for each word of `hw_caps`. The words are registers of the CPUID leaves 1 (EDX, ECX), 0x80000001 (EDX, ECX),
    /// 0xD.1 (EAX) and 7 (EBX, ECX).
    private static final List<String> WORDS =
            List.of(
                    "25=sse 26=sse2",
                    "0=pni 1=pclmuldq 9=ssse3 12=fma 13=cx16 17=pcid 19=sse4.1 20=sse4.2 22=movbe 23=popcnt 25=aes 26=xsave 28=avx 29=f16c 30=rdrand",
                    "20=nx 26=pdpe1gb 27=rdtscp",
                    "0=lahf_lm 5=abm 6=sse4a 8=3dnowprefetch 11=xop 16=fma4 21=tbm",
                    "0=xsaveopt 1=xsavec 2=xgetbv1 3=xsaves",
                    "0=fsgsbase 3=bmi1 4=hle 5=avx2 7=smep 8=bmi2 9=erms 10=invpcid 11=rtm 16=avx512f 17=avx512dq 18=rdseed 19=adx 20=smap"
                            + " 21=avx512ifma 23=clflushopt 24=clwb 28=avx512cd 29=sha-ni 30=avx512bw 31=avx512vl",
                    "1=avx512vbmi 2=umip 3=pku 6=avx512vbmi2 8=gfni 9=vaes 10=vpclmulqdq 11=avx512vnni 12=avx512bitalg 14=avx512-vpopcntdq 22=rdpid");

    private XenFeatures() {}

    /// Returns the features, sorted; none if they are not reported, as on ARM.
    static List<String> in(String info) {
        Matcher line = CAPABILITIES.matcher(info);
        if (!line.find()) return List.of();
        String[] registers = line.group(1).split(":", -1);
        var features = new TreeSet<String>();
        for (int word = 0; word < WORDS.size(); word++)
            for (String feature : WORDS.get(word).split(" ", -1)) {
                String[] bitAndName = feature.split("=", 2);
                if (new BigInteger(registers[word], 16).testBit(Integer.parseInt(bitAndName[0])))
                    features.add(bitAndName[1]);
            }
        return List.copyOf(features);
    }

    /// With `cpuid=` the administrator has chosen the guest's features, in a form that is not compared.
    static GuestNeeds.Processor of(Definition guest) {
        return CPUID_SETTING.matcher(guest.text()).find()
                ? GuestNeeds.Model.ANY
                : new GuestNeeds.HostProcessor(List.of());
    }
}
